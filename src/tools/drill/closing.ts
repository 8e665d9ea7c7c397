export interface Closable {
  readonly close: () => Promise<void>;
}

/** Runs `work` and closes the resource afterwards, also after an error. */
export async function closeAfter<Resource extends Closable, Result>(
  resource: Resource,
  work: (resource: Resource) => Promise<Result>,
): Promise<Result> {
  try {
    return await work(resource);
  } finally {
    await resource.close();
  }
}
