const MAX_ENTRIES = 100;
/** Changes of one control that are closer than this are undone together. */
const MERGE_MS = 1000;

/** Undo and redo stacks. Quick changes of one control, such as a slider's drag, count as one step. */
export class UndoHistory<T> {
  private past: T[] = [];
  private future: T[] = [];
  private latest: { control?: string; at: number } = { at: 0 };

  get status(): { canUndo: boolean; canRedo: boolean } {
    return { canUndo: this.past.length > 0, canRedo: this.future.length > 0 };
  }

  /** Records the state before a change that the user made `at` a time in milliseconds. */
  push(entry: T, control?: string, at = Date.now()): void {
    const continues =
      control !== undefined && control === this.latest.control && at - this.latest.at < MERGE_MS;
    if (!continues) this.past = [...this.past, entry].slice(-MAX_ENTRIES);
    this.future = [];
    this.latest = { control, at };
  }

  /** Exchanges the current state for the previous or next one, if there is any. */
  move(direction: 'undo' | 'redo', current: T): T | undefined {
    const [from, to] = direction === 'undo' ? [this.past, this.future] : [this.future, this.past];
    if (from.length > 0) to.push(current);
    this.latest = { at: 0 };
    return from.pop();
  }
}
