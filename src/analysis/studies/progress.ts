/**
 * Decides which runs of a study are made next, and when there are enough. A cell is one design at one point. Its
 * seeds are run in stages of growing size, and after each stage the cell may stop if its estimate is precise
 * enough: if its 95% interval is narrower than `study.until`. In a paired comparison (`study.against`), the interval
 * is that of its difference from the reference design. A shard runs every `shard.of`-th seed of each cell.
 */
import type { Value } from '../../engine/contract/params.ts';
import { referenceCell, comparisonGroups } from './comparisonGroups.ts';
import { type Point, pointOf } from './point.ts';
import { firstSeedIndex, type Shard } from './shard.ts';
import type { Cell, Plan, Row, Run, Study } from './study.ts';

/** A point can stop only at these numbers of seeds, which limits the bias of optional stopping. */
const STAGES = [6, 12, 20, 60, 200];
/** Earlier stages for paired comparisons. They report results at two seeds, but never stop there. */
const PAIRED_STAGES = [2, 4];
/** The base of the number into which `rank` packs its keys. */
const RANK_BASE = 1000;

/** A cell's run on its nth seed, counted from 0. All cells use the same seeds. */
export const runOf = (cells: readonly Cell[], cell: number, nth: number, firstSeed: number): Run => ({
  run: cell + cells.length * nth,
  seed: firstSeed + nth,
  ...cells[cell],
});

/** The user's selection, which is computed first. */
export interface Selection {
  /** The value of the first varied path. */
  at?: Value;
  /** The value of the second varied path, which is a row of the Map. A `Row` is the result of one run. */
  row?: Value;
  /** The name of the design. */
  side?: string;
}

/** Seeds of one cell that one thread may work on. */
export interface Task {
  cell: number;
  /** Zero-based seed indices. */
  seeds: number[];
}

interface CellProgress {
  /** The seed indices of this cell that belong to this shard. */
  seeds: readonly number[];
  /** Numbers of seeds at which it may stop. */
  stages: readonly number[];
  /** How many of `seeds` have been scheduled. */
  scheduled: number;
  /** Indices into `seeds` that are scheduled but not assigned to a thread. */
  unassigned: number[];
  /** The results, in the order of `seeds`, with gaps for those that have not arrived. */
  rows: Row[];
  /** The number of leading rows without a gap. */
  ready: number;
}

/** The indices, among a study's `seedCount` seeds, that a shard runs for a cell. */
function listOwnSeeds(shard: Shard, cell: number, seedCount: number): number[] {
  const first = firstSeedIndex(shard, cell);
  const length = Math.max(0, Math.ceil((seedCount - first) / shard.of));
  return Array.from({ length }, (_, i) => first + i * shard.of);
}

function createCellProgress(seeds: readonly number[], allStages: readonly number[]): CellProgress {
  const stages = [...allStages.filter((stage) => stage < seeds.length), seeds.length];
  return { seeds, stages, scheduled: 0, unassigned: [], rows: [], ready: 0 };
}

/**
 * Tracks and schedules a study's runs: a few seeds everywhere first, then more. It can be kept to resume the
 * study.
 */
export class Progress {
  readonly plan: Plan;
  private readonly study: Study;
  private readonly shard: Shard;
  /** The first and the second path that the study varies. */
  private readonly axis: VariedPath | undefined;
  private readonly second: VariedPath | undefined;
  private readonly cellProgress: CellProgress[];
  /** Baseline cells, whose design fixes the axis value, such as a single agent. */
  private readonly isBaseline: readonly boolean[];
  /** Each cell's comparison group, which stops together. */
  private readonly groups: readonly (readonly number[])[];
  /** Each cell's reference cell in a paired comparison. */
  private readonly references: readonly number[];

  /** `provisional` adds a first stage of one seed, which changes the order of runs but not which are made. */
  constructor(study: Study, plan: Plan, shard: Shard = { part: 1, of: 1 }, provisional = false) {
    const { vary, designs, seeds } = study;
    const { cells } = plan;
    this.study = study;
    this.plan = plan;
    this.shard = shard;
    [this.axis, this.second] = Object.entries(vary).map(([path, values]) => ({ path, values }));
    this.isBaseline = cells.map(({ design }) => Object.hasOwn(designs[design], this.axis?.path ?? ''));
    const stages = [...STAGES];
    if (study.against !== undefined) stages.unshift(...PAIRED_STAGES);
    if (provisional) stages.unshift(1);
    this.cellProgress = cells.map((_, cell) => createCellProgress(listOwnSeeds(shard, cell, seeds), stages));
    this.groups = study.until === undefined ? [] : comparisonGroups(cells, this.isBaseline, this.axis?.path);
    this.references =
      study.against === undefined ? [] : cells.map((cell) => referenceCell(cells, study.against, cell));
  }

  /** Runs of the whole shard, if none stops early. */
  get size(): number {
    return this.cellProgress.reduce((sum, { seeds }) => sum + seeds.length, 0);
  }

  /** The next runs, or null if none can be scheduled until other threads report. */
  next(selection: Selection, maxRuns = Infinity, isFirstSeedOnly = false): Task | null {
    let best: number | undefined;
    let bestRank = Infinity;
    this.cellProgress.forEach((progress, cell) => {
      if (progress.unassigned.length === 0 && (isFullyScheduled(progress) || this.isHeldBack(cell))) return;
      if (isFirstSeedOnly && !isFirstSeedWaiting(progress)) return;
      const rank = this.rank(cell, selection);
      if (rank >= bestRank) return;
      bestRank = rank;
      best = cell;
    });
    if (best === undefined) return null;
    const progress = this.cellProgress[best];
    if (progress.unassigned.length === 0) {
      const from = progress.scheduled;
      progress.scheduled = progress.stages.find((stage) => stage > from) ?? from;
      for (let i = from; i < progress.scheduled; i++) progress.unassigned.push(i);
    }
    const { unassigned } = progress;
    const taken = isFirstSeedOnly
      ? unassigned.splice(unassigned.indexOf(0), 1)
      : unassigned.splice(0, maxRuns);
    return { cell: best, seeds: taken.map((i) => progress.seeds[i]) };
  }

  /**
   * Stores the rows of a task's first seeds and reschedules the rest. Returns true if the cell reached a new
   * stage.
   */
  done({ cell, seeds }: Task, rows: readonly Row[]): boolean {
    const progress = this.cellProgress[cell];
    const indexOf = (seed: number): number => (seed - progress.seeds[0]) / this.shard.of;
    rows.forEach((row, i) => {
      progress.rows[indexOf(seeds[i])] = row;
    });
    // At the front, because a thread has already started the first of them.
    progress.unassigned.unshift(...seeds.slice(rows.length).map(indexOf));
    return this.advanceReady(cell);
  }

  /**
   * Loads earlier rows in any order and schedules the missing ones. Throws a RangeError for rows of another
   * shard.
   */
  resume(rows: readonly Row[]): void {
    const { cells } = this.plan;
    for (const row of rows) {
      // Inverts the numbering of `runOf`, and then finds the seed's place among those of this shard.
      const cell = row.run % cells.length;
      const { seeds, rows: own } = this.cellProgress[cell];
      const index = (Math.floor(row.run / cells.length) - (seeds[0] ?? 0)) / this.shard.of;
      // Ignore seeds beyond those requested now.
      if (index >= seeds.length) continue;
      if (!Number.isInteger(index) || index < 0)
        throw new RangeError(`run ${row.run} does not belong to shard ${this.shard.part}/${this.shard.of}`);
      own[index] = row;
    }
    this.cellProgress.forEach((progress, cell) => {
      progress.scheduled = progress.stages.find((stage) => stage >= progress.rows.length) ?? 0;
      progress.unassigned = Array.from({ length: progress.scheduled }, (_, i) => i).filter(
        (i) => !progress.rows[i],
      );
      this.advanceReady(cell);
    });
  }

  /** A cell's current estimate, or null before its first stage. */
  pointOf(cell: number): Point | null {
    const rows = this.rowsOf(cell);
    const reference = this.references[cell] ?? cell;
    return rows.length === 0
      ? null
      : pointOf(this.study, rows, this.plan.shares, reference === cell ? [] : this.rowsOf(reference));
  }

  /** The cells whose estimates change with this one: itself and those paired with it. */
  affectedBy(cell: number): number[] {
    const others = this.references.flatMap((reference, other) =>
      reference === cell && other !== cell ? [other] : [],
    );
    return [cell, ...others];
  }

  /** The rows of a cell up to the last stage it has reached, by seed. */
  rowsOf(cell: number): readonly Row[] {
    return this.cellProgress[cell].rows.slice(0, this.completedSeeds(cell));
  }

  /** All rows so far, ordered by run number. */
  rows(): Row[] {
    return this.cellProgress.flatMap(({ rows }) => rows.filter(Boolean)).sort((a, b) => a.run - b.run);
  }

  /** Moves `ready` past the rows that have arrived. Returns true if that completes a stage. */
  private advanceReady(cell: number): boolean {
    const progress = this.cellProgress[cell];
    const before = this.completedSeeds(cell);
    while (progress.rows[progress.ready]) progress.ready += 1;
    return this.completedSeeds(cell) > before;
  }

  /** The number of seeds in the cell's last complete stage. */
  private completedSeeds(cell: number): number {
    const { stages, ready } = this.cellProgress[cell];
    return stages.findLast((stage) => stage <= ready) ?? 0;
  }

  /** Whether to hold back the cell's next stage: its estimate is precise enough, or results are still pending. */
  private isHeldBack(cell: number): boolean {
    const { until, skipsUnfinished, measure } = this.study;
    const { scheduled, rows } = this.cellProgress[cell];
    // A cell whose first run has no value for the main measure gets no further seeds.
    if (skipsUnfinished && scheduled === 1 && Number.isNaN(rows[0]?.measures[measure[0]])) return true;
    if (until === undefined || scheduled <= 1) return false;
    if (this.references.length > 0) return this.isPairHeldBack(cell, scheduled, until);
    const isPending = (other: number): boolean =>
      this.completedSeeds(other) < Math.min(scheduled, this.cellProgress[other].seeds.length);
    const isPrecise = (other: number): boolean =>
      2 * pointOf(this.study, this.rowsOf(other), this.plan.shares).half < until;
    const group = this.groups[cell];
    return group.some(isPending) || group.every(isPrecise);
  }

  /** `isHeldBack` for a paired comparison. The reference cell always runs all seeds. */
  private isPairHeldBack(cell: number, scheduled: number, until: number): boolean {
    const reference = this.references[cell];
    if (reference === cell) return false;
    const isPending = Math.min(this.completedSeeds(cell), this.completedSeeds(reference)) < scheduled;
    if (isPending) return true;
    const difference = this.pointOf(cell)?.over;
    if (difference === undefined || scheduled === PAIRED_STAGES[0]) return false;
    // Identical results can stop too, although the interval of a binary outcome stays wide.
    return (
      2 * difference.half < until ||
      Object.values(difference.means).every((mean) => mean === 0 || Number.isNaN(mean))
    );
  }

  /**
   * Lower ranks run first. The selected row of the Map is finished before the others. Within it, every cell
   * completes a stage before any starts the next: the selected design first, then the others.
   */
  private rank(cell: number, { at, row, side }: Selection): number {
    const { design, values } = this.plan.cells[cell];
    const progress = this.cellProgress[cell];
    const from = nextSeedIndex(progress);
    const stage = progress.stages.findIndex((one) => one > from);
    const rowDistance = distance(this.second, values, row);
    const isBaseline = this.isBaseline[cell];
    const isOtherDesign = side !== undefined && design !== side;
    // The keys are packed into one number as its digits, the most significant first.
    const keys = [
      rowDistance > 0 ? 1 : 0,
      stage,
      rowDistance,
      isOtherDesign && !isBaseline ? 1 : 0,
      isBaseline ? 0 : this.rankAlongAxis(values, at),
    ];
    return keys.reduce((packed, key) => packed * RANK_BASE + key, 0);
  }

  /** 0 for the selected value, 1 for its neighbours, 2 for the ends of the axis, and then by distance. */
  private rankAlongAxis(values: Cell['values'], selected: Value | undefined): number {
    const steps = distance(this.axis, values, selected);
    if (!this.axis || steps <= 1) return steps;
    const position = this.axis.values.indexOf(values[this.axis.path]);
    const isEnd = position === 0 || position === this.axis.values.length - 1;
    return isEnd ? 2 : 1 + steps;
  }
}

const isFullyScheduled = ({ scheduled, seeds }: CellProgress): boolean => scheduled >= seeds.length;

/** Threads give back their unfinished runs in any order, so the first seed need not be the next. */
const isFirstSeedWaiting = ({ unassigned, scheduled }: CellProgress): boolean =>
  scheduled === 0 || unassigned.includes(0);

/** The index into `seeds` of the cell's next run. */
const nextSeedIndex = ({ unassigned, scheduled }: CellProgress): number => unassigned[0] ?? scheduled;

interface VariedPath {
  path: string;
  values: readonly Value[];
}

/** Steps between a cell's value and the selected one, or else the first. 0 for a cell that applies to all values. */
function distance(
  varied: VariedPath | undefined,
  values: Cell['values'],
  selection: Value | undefined,
): number {
  if (!varied) return 0;
  const own = varied.values.indexOf(values[varied.path]);
  const selected = varied.values.indexOf(selection as Value);
  return own < 0 ? 0 : Math.abs(own - Math.max(0, selected));
}
