/** Remembers the most recently used results, so that profiles which share files also share the work of reading them. */
export class Cache<Value extends object> {
  readonly #values = new Map<string, Value>();
  readonly #capacity: number;

  constructor(capacity = Infinity) {
    this.#capacity = capacity;
  }

  /** @param key compared as JSON */
  get(key: unknown, compute: () => Value): Value {
    const id = JSON.stringify(key);
    const value = this.#values.get(id) ?? compute();
    this.#values.delete(id);
    this.#values.set(id, value);
    const [oldest = id] = this.#values.keys();
    if (this.#values.size > this.#capacity) this.#values.delete(oldest);
    return value;
  }
}
