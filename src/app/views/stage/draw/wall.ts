/**
 * The data of `TaskWall`, the chart under the stage: a column of cells per task, grouped by why it was solved or
 * failed, or a pair of bars.
 */
import { mean, range, sort, sum } from 'd3';
import type { TaskReplay } from '../../../../engine/contract/replay.ts';
import { MAX_TALLIED_PARTS, type PartTally, type TaskTally } from '../../../../worker/session/tally.ts';
import { formatCount, formatNumber } from '../../../common/format.ts';
import type { Tone } from './script.ts';

/** Beyond about this many, the tasks are sampled, in proportion to their groups. */
const MAX_COLUMNS = 28;
/** More equal answers than this are drawn as one block. */
const MAX_CELLS = 12;
/** More rows on the stage need the height themselves. */
const MAX_ROWS = 2;

export interface WallCell {
  state: PartTally['state'] | 'none';
  /** As on the stage, equal letters are equal mistakes. */
  hasLetter?: boolean;
  /** The number of rows that it spans. */
  size: number;
}

export interface WallGroup {
  label: string;
  tone: Tone;
  /** Its mistakes are pale, because they are not the ones that the picture is about. */
  isFaint?: boolean;
  /** Each from top to bottom. */
  columns: WallCell[][];
}

export interface WallBand {
  rows: number;
  groups: WallGroup[];
  /** The rows before which the work changes hands. */
  handoffs?: number[];
}

export interface WallBar {
  /** Written large, before the label. */
  value: string;
  label: string;
  tone: Tone;
  /** Its length, from 0 to 1. */
  share: number;
}

/** It has either a band or bars. */
export interface Wall {
  title: string;
  subtitle: string;
  band?: WallBand;
  bars?: WallBar[];
}

export interface WallRow {
  name: string;
  replay: TaskReplay;
  tasks: readonly TaskTally[];
}

/** A task belongs to the first kind that it matches. */
type Kind = [label: string, tone: Tone, matches: (task: TaskTally) => boolean, isFaint?: boolean];

const isSolved = (task: TaskTally): boolean => task.isSolved;
const always = (): boolean => true;

/** Evenly spaced tasks of each kind, in the order of `rank`. */
function groupTasks(
  tasks: readonly TaskTally[],
  kinds: readonly Kind[],
  rank: (task: TaskTally) => number,
  toColumn: (task: TaskTally) => WallCell[],
): WallGroup[] {
  const each = Math.max(1, tasks.length / MAX_COLUMNS);
  return kinds
    .map(([label, tone, , isFaint], kind) => {
      const own = sort(
        tasks.filter((task) => kinds.findIndex(([, , matches]) => matches(task)) === kind),
        rank,
      );
      const count = Math.round(own.length / each);
      const shown = range(count).map((i) => own[Math.floor(((i + 0.5) * own.length) / count)]);
      return { label, tone, isFaint, columns: shown.map(toColumn) };
    })
    .filter(({ columns }) => columns.length > 0);
}

function stackAnswers({ right, mistakes }: TaskTally, agents: number): WallCell[] {
  const shared = mistakes[0] > 1 ? mistakes[0] : 0;
  const blocks: WallCell[] = [
    { state: 'none', size: agents - right - sum(mistakes) },
    { state: 'spoiled', size: sum(mistakes) - shared },
    { state: 'wrong', size: shared, hasLetter: true },
    { state: 'right', size: right },
  ];
  return blocks
    .filter(({ size }) => size > 0)
    .flatMap((block) => (agents > MAX_CELLS ? block : range(block.size).map(() => ({ ...block, size: 1 }))));
}

const VOTE_KINDS: readonly Kind[] = [
  ['the right answer wins', 'right', isSolved, true],
  ['shared mistakes win', 'wrong', ({ winsVote, mistakes }) => !winsVote && mistakes[0] > 1],
  ['other', 'soft', always, true],
];

const CHECK_KINDS: readonly Kind[] = [
  ['checker and vote are right', 'soft', (task) => task.isSolved && task.winsVote, true],
  ['only the checker', 'right', isSolved],
  ['missed', 'wrong', ({ right }) => right > 0],
  ['none right', 'soft', always, true],
];

const describeColumns = (tasks: number): string =>
  tasks > MAX_COLUMNS ? `a column per task, sampled from ${formatNumber(tasks)}` : 'a column per task';

function buildAnswerWall({ name, replay: { agents, rule }, tasks }: WallRow): Wall {
  const groups = groupTasks(
    tasks,
    rule === 'check' ? CHECK_KINDS : VOTE_KINDS,
    ({ right, mistakes }) => (mistakes[0] ?? 0) / agents - right,
    (task) => stackAnswers(task, agents),
  );
  return {
    title: `${name}: all ${formatNumber(agents)} answers`,
    subtitle: describeColumns(tasks.length),
    band: { rows: agents, groups },
  };
}

function buildDebateWall({ name, tasks }: WallRow): Wall {
  const won = tasks.filter((task) => task.isSolved && !task.winsVote).length;
  const lost = tasks.filter((task) => !task.isSolved && task.winsVote).length;
  const longest = Math.max(1, won, lost);
  return {
    title: `${name}: majorities overturned`,
    subtitle: `in ${formatCount(tasks.length, 'task')}`,
    bars: [
      {
        value: formatNumber(won),
        label: 'talked into the right answer',
        tone: 'right',
        share: won / longest,
      },
      { value: formatNumber(lost), label: 'talked out of it', tone: 'wrong', share: lost / longest },
    ],
  };
}

const stackParts = ({ parts }: TaskTally): WallCell[] => parts.map(({ state }) => ({ state, size: 1 }));

const countFaults = ({ parts }: TaskTally): number => parts.filter(({ state }) => state !== 'right').length;

function buildHandoffWall({ name, replay: { steps, attempts }, tasks }: WallRow): Wall {
  const authors = steps.map((_, step) => attempts.find((attempt) => attempt.step === step)?.agent);
  const handoffs = range(1, steps.length).filter(
    (step) => authors[step] !== undefined && authors[step] !== authors[step - 1],
  );
  const kinds: Kind[] = [
    ['solved', 'right', isSolved],
    ['lost at a handoff', 'wrong', (task) => task.isLostAtHandoff],
    ['other', 'soft', always, true],
  ];
  return {
    title: `${name}: all ${steps.length} parts`,
    subtitle: describeColumns(tasks.length),
    band: { rows: steps.length, handoffs, groups: groupTasks(tasks, kinds, countFaults, stackParts) },
  };
}

function describeAuthors(expertShare: number): string {
  if (expertShare === 0 || expertShare === 1) return expertShare ? 'experts' : 'non-experts';
  return expertShare > 0.5 ? 'mostly experts' : 'mostly non-experts';
}

function buildSkillWall(rows: readonly WallRow[]): Wall {
  const bars = rows.map(({ name, tasks }): WallBar => {
    const parts = tasks.flatMap((task) => task.parts);
    const matched = mean(parts, ({ isByExpert }) => Number(isByExpert)) ?? 0;
    const share = mean(parts, ({ state }) => Number(state === 'right')) ?? 0;
    const label = `${name} (${describeAuthors(matched)})`;
    return { value: `${Math.round(100 * share)}%`, label, tone: 'right', share };
  });
  return { title: 'Parts right', subtitle: `a task needs all ${rows[0].replay.steps.length}`, bars };
}

/** The picture follows from the first team's design, never from an outcome. Some designs have none. */
export function buildWall(rows: readonly WallRow[]): Wall | undefined {
  const teams = rows.filter(({ replay, tasks }) => replay.agents > 1 && tasks.length > 0);
  const first = teams.at(0);
  if (!first || rows.length > MAX_ROWS) return undefined;
  const { links, rule, steps, specialties } = first.replay;
  if (steps.length > MAX_TALLIED_PARTS) return undefined;
  if (steps.length > 1) {
    if (links === 'line') return buildHandoffWall(first);
    const skilled = teams.filter(({ replay }) => replay.specialties && replay.steps.length === steps.length);
    return specialties && rule === undefined ? buildSkillWall(skilled) : undefined;
  }
  if (links !== undefined) return undefined;
  if (rule === 'debate') return buildDebateWall(first);
  return rule === 'vote' || rule === 'lead' || rule === 'check' ? buildAnswerWall(first) : undefined;
}
