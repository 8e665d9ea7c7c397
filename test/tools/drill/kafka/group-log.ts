/** What the members of one consumer group reported: see GroupMembers.java. */
export class GroupLog {
  duplicates = 0;
  /** Assignments that one surviving member received after records began to flow. */
  rebalances = 0;
  readonly #partitions: number;
  readonly #owned = new Map<string, number>();
  readonly #offsets = new Map<string, Set<number>>();
  /** Partitions that delivered a new record since the last assignment, so that their replay is over. */
  readonly #advanced = new Set<string>();

  constructor(partitions: number) {
    this.#partitions = partitions;
  }

  add(event: string, member: string, value: string): void {
    if (event !== 'record') {
      this.#owned.set(member, Number(value));
      this.#advanced.clear();
      if (event === 'assigned' && member === 'survivor-1' && this.#offsets.size > 0) this.rebalances += 1;
      return;
    }
    const [partition = '', offset] = value.split(':');
    const seen = this.#offsets.get(partition) ?? new Set<number>();
    if (seen.has(Number(offset))) this.duplicates += 1;
    else this.#advanced.add(partition);
    this.#offsets.set(partition, seen.add(Number(offset)));
  }

  isBalancedOver(members: readonly string[]): boolean {
    return members.every((member) => this.#owned.get(member) === this.#partitions / members.length);
  }

  get hasAdvanced(): boolean {
    return this.#advanced.size === this.#partitions;
  }

  /** Offsets that were skipped. */
  get lost(): number {
    return [...this.#offsets.values()].reduce((sum, seen) => sum + Math.max(...seen) + 1 - seen.size, 0);
  }
}
