import { codeOf, StoreError } from '../../connections/driver.ts';
import { installAdvice } from '../../connections/install-advice.ts';

/**
 * Loads the first client library that is installed.
 * @param packages what to install if none is
 */
export async function loadClient<Client>(
  packages: string,
  loaders: readonly (() => Promise<Client>)[],
): Promise<Client> {
  for (const load of loaders) {
    try {
      return await load();
    } catch (error) {
      if (codeOf(error) !== 'ERR_MODULE_NOT_FOUND') throw error;
    }
  }
  throw new StoreError('driver-missing', `the broker client (${packages}) is not installed`, installAdvice(packages));
}
