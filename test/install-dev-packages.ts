export async function setup(): Promise<void> {
  await import('../scripts/install-dev-packages.mjs');
}
