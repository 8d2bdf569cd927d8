import type { Note } from '../../../engine/contract/frame.ts';

/** Real time between two summaries, at least. */
const MIN_GAP_MS = 4000;
/** Each kind of event is read this many times. After that, the wait for its next mention doubles every time. */
const FREE_MENTIONS = 3;

/** Reduces the events of a run to a short text every few seconds, for a screen reader. Times are real milliseconds. */
export class EventSummary {
  private pending: Note[] = [];
  private readonly kinds = new Map<string, { mentions: number; mutedUntil: number }>();
  private nextAt = 0;

  add(notes: readonly Note[], now: number): void {
    const isMuted = ({ kind }: Note): boolean => (this.kinds.get(kind)?.mutedUntil ?? 0) > now;
    this.pending = this.pending.concat(notes.filter((note) => !isMuted(note)));
  }

  /** Forgets everything and stays silent until a time, so that the consequences of an action are read after it. */
  reset(silentUntil: number): void {
    this.pending = [];
    this.kinds.clear();
    this.nextAt = silentUntil;
  }

  /** The latest event of the two kinds that were read least often, in order of time. Empty if nothing is due. */
  read(now: number): string {
    if (now < this.nextAt || this.pending.length === 0) return '';
    const countMentions = ({ kind }: Note): number => this.kinds.get(kind)?.mentions ?? 0;
    const latestByKind = new Map(this.pending.map((note) => [note.kind, note]));
    const chosen = [...latestByKind.values()]
      .sort((a, b) => countMentions(a) - countMentions(b) || b.time - a.time)
      .slice(0, 2)
      .sort((a, b) => a.time - b.time);
    for (const note of chosen) {
      const mentions = countMentions(note) + 1;
      const wait = mentions < FREE_MENTIONS ? 0 : MIN_GAP_MS * 2 ** (mentions - FREE_MENTIONS + 1);
      this.kinds.set(note.kind, { mentions, mutedUntil: now + wait });
    }
    const others = this.pending.length - chosen.length;
    const rest = others > 0 ? [`${others} other ${others === 1 ? 'event' : 'events'}.`] : [];
    this.pending = [];
    this.nextAt = now + MIN_GAP_MS;
    return [...chosen.map(({ text }) => text), ...rest].join(' ');
  }
}
