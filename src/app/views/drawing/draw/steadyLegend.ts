import type { LegendItem } from './legend.ts';

/** During playback, an entry stays for this many updates (a few seconds) after its marks have left the picture. */
const GRACE_UPDATES = 12;

interface Entry {
  key: string;
  item: LegendItem;
  /** The updates since it was last in the picture. */
  absences: number;
  /** It has left the picture and come back, and now stays in the legend. */
  hasReturned: boolean;
}

const keyOf = ({ mark, label, quantity = label }: LegendItem): string => `${mark} ${quantity}`;

/**
 * The legend of a changing picture, in the picture's order. An entry leaves after its marks have gone. One whose
 * marks come and go stays, so that the legend and the picture above it do not keep resizing.
 */
export class SteadyLegend {
  private entries: Entry[] = [];
  private time = -Infinity;

  update(items: readonly LegendItem[], time: number, isPlaying: boolean): LegendItem[] {
    // A rewind brings old marks back. Their entries are forgotten, so that this does not count as returning.
    if (time < this.time)
      this.entries = this.entries.filter(({ absences, hasReturned }) => absences === 0 || hasReturned);
    this.time = time;
    // A legend that shares no entry with the last belongs to another picture, so it starts afresh.
    const keys = new Set(items.map(keyOf));
    if (keys.size > 1 && !this.entries.some(({ key }) => keys.has(key))) this.entries = [];
    for (const entry of this.entries) entry.absences++;
    // A known entry is updated in place. A new one is inserted after the item that precedes it.
    let place = 0;
    for (const item of items) {
      const key = keyOf(item);
      const index = this.entries.findIndex((entry) => entry.key === key);
      const known: Entry | undefined = this.entries[index];
      const hasReturned = known !== undefined && (known.hasReturned || known.absences > 1);
      if (known) place = index;
      this.entries.splice(place++, known ? 1 : 0, { key, item, absences: 0, hasReturned });
    }
    const grace = isPlaying ? GRACE_UPDATES : 0;
    return this.entries
      .filter(({ absences, hasReturned }) => hasReturned || absences <= grace)
      .map(({ item }) => item);
  }
}
