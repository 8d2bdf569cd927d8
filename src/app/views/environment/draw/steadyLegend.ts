import type { LegendItem } from '../../drawing/draw/legend.ts';

/** For how many updates during playback, a few seconds' worth, an entry outlasts its marks. */
const GRACE_UPDATES = 12;

interface Entry {
  key: string;
  item: LegendItem;
  /** The updates since it was last in the picture. */
  absences: number;
  hasReturned: boolean;
}

/** A ramp's label ends with its range, which changes. */
const identify = ({ mark, label }: LegendItem): string =>
  `${mark} ${mark === 'ramp' ? label.replace(/:[^:]*$/, '') : label}`;

/**
 * The legend of a changing picture, in the picture's order. An entry leaves after its marks have gone. One whose
 * marks come and go stays, so that the legend and the picture above it do not keep resizing.
 */
export class SteadyLegend {
  private entries: Entry[] = [];
  private time = -Infinity;

  update(items: readonly LegendItem[], time: number, isPlaying: boolean): LegendItem[] {
    // After a rewind, what reappears is not coming back.
    if (time < this.time)
      this.entries = this.entries.filter(({ absences, hasReturned }) => absences === 0 || hasReturned);
    this.time = time;
    // Another picture may use the same colours with other meanings.
    const keys = new Set(items.map(identify));
    if (keys.size > 1 && !this.entries.some(({ key }) => keys.has(key))) this.entries = [];
    for (const entry of this.entries) entry.absences++;
    let place = 0;
    for (const item of items) {
      const key = identify(item);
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
