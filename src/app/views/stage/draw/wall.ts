/**
 * The data of `TaskWall`, the chart under the stage. It counts many tasks by why they were solved or failed, and shows
 * a typical task of each outcome as a row of tiles.
 */
import { least, max, mean, range, sum } from 'd3';
import type { TaskReplay } from '../../../../engine/contract/replay.ts';
import { MAX_TALLIED_PARTS, type PartTally, type TaskTally } from '../../../../worker/session/tally.ts';
import { formatCount, formatNumber } from '../../../common/format.ts';
import type { Tone } from './script.ts';

/** With more agents than this, equal answers are drawn as one block. */
const MAX_TILES = 12;
/** More rows on the stage need the height themselves. */
const MAX_ROWS = 3;

export interface WallTile {
  /** An arrow stands between tiles, for a handoff. 'none' is an answer that was not asked for. */
  state: PartTally['state'] | 'none' | 'arrow';
  /** A part's number, or a mistake's letter. As on the stage, equal letters are equal mistakes. */
  text?: string;
  /** Its width, in tiles. */
  size: number;
}

export interface WallBar {
  /** Written large, before the label. */
  value: string;
  label: string;
  tone: Tone;
  /** Its length, from 0 to 1. */
  share: number;
  /** A typical task among those that the bar counts. */
  tiles: WallTile[];
  /** Whether that task is solved, for each of the wall's `rules`. */
  verdicts: boolean[];
  /** The outcome that explains the result is highlighted. */
  isCause?: boolean;
}

export interface Wall {
  title: string;
  subtitle: string;
  /** The heading of the tiles. */
  tilesHeading: string;
  /** The headings of the verdicts: the rules that choose an answer from the tiles. */
  rules: string[];
  bars: WallBar[];
  /** Whether it takes half of the height. Debates and specialists need that height on the stage. */
  isLarge: boolean;
}

/** A row of the stage: the task that it replays, and the tasks up to that one. */
export interface WallRow {
  name: string;
  replay: TaskReplay;
  tasks: readonly TaskTally[];
}

/** A task is counted under the first outcome that it matches. */
interface Outcome {
  label: string;
  tone: Tone;
  matches(task: TaskTally): boolean;
  /** It has no bar while no task matches. */
  isOptional?: boolean;
  isCause?: boolean;
}

/** How a wall sorts tasks, and how it draws a typical one. */
interface WallDesign {
  outcomes: readonly Outcome[];
  tilesHeading: string;
  toTiles(task: TaskTally): WallTile[];
  /** By heading, whether a rule solves the task. */
  rules: Record<string, (task: TaskTally) => boolean>;
}

const isSolved = (task: TaskTally): boolean => task.isSolved;
const winsVote = (task: TaskTally): boolean => task.winsVote;
const OTHER_FAILURES: Outcome = {
  label: 'other failures',
  tone: 'soft',
  matches: () => true,
  isOptional: true,
};

const VOTE_OUTCOMES: readonly Outcome[] = [
  { label: 'won by the right answer', tone: 'right', matches: isSolved },
  {
    label: 'won by a shared mistake',
    tone: 'wrong',
    matches: (task) => !task.winsVote && task.mistakes[0] > 1,
    isCause: true,
  },
  OTHER_FAILURES,
];

const CHECK_OUTCOMES: readonly Outcome[] = [
  { label: 'solved by both', tone: 'soft', matches: (task) => task.isSolved && task.winsVote },
  { label: 'by the checker only', tone: 'right', matches: isSolved, isCause: true },
  { label: 'missed by the checker', tone: 'wrong', matches: (task) => task.right > 0, isOptional: true },
  { label: 'had no right answer', tone: 'wrong', matches: () => true },
];

const DEBATE_OUTCOMES: readonly Outcome[] = [
  { label: 'ended the same', tone: 'ink', matches: (task) => task.isSolved === task.winsVote, isCause: true },
  {
    label: 'talked into the right answer',
    tone: 'right',
    matches: (task) => task.isSolved && !task.winsVote,
  },
  { label: 'talked out of it', tone: 'wrong', matches: (task) => !task.isSolved && task.winsVote },
];

const HANDOFF_OUTCOMES: readonly Outcome[] = [
  { label: 'solved', tone: 'right', matches: isSolved },
  { label: 'lost at a handoff', tone: 'wrong', matches: (task) => task.isLostAtHandoff, isCause: true },
  OTHER_FAILURES,
];

const ARROW: WallTile = { state: 'arrow', size: 1 };

/** The task that is closest to the mean in its right answers, its shared mistakes and its right parts. */
function findTypical(tasks: readonly TaskTally[]): TaskTally | undefined {
  const traits = [
    ({ right }: TaskTally) => right,
    ({ mistakes }: TaskTally) => mistakes.at(0) ?? 0,
    ({ parts }: TaskTally) => parts.filter(({ state }) => state === 'right').length,
  ];
  const means = traits.map((trait) => mean(tasks, trait) ?? 0);
  return least(tasks, (task) => sum(traits, (trait, i) => Math.abs(trait(task) - means[i])));
}

/** A wall with a bar for each outcome. The commonest has the full length. */
function countOutcomes(
  { name, tasks }: WallRow,
  { outcomes, tilesHeading, toTiles, rules }: WallDesign,
): Wall {
  const outcomeOf = (task: TaskTally): Outcome | undefined => outcomes.find((one) => one.matches(task));
  const groups = outcomes
    .map((outcome) => ({ ...outcome, members: tasks.filter((task) => outcomeOf(task) === outcome) }))
    .filter(({ members, isOptional }) => members.length > 0 || !isOptional);
  const longest = max(groups, ({ members }) => members.length) || 1;
  const bars = groups.map(({ label, tone, isCause, members }): WallBar => {
    const bar = { value: formatNumber(members.length), label, tone, share: members.length / longest };
    // Failures for mixed reasons have no typical task.
    const typical = label === OTHER_FAILURES.label ? undefined : findTypical(members);
    if (!typical) return { ...bar, tiles: [], verdicts: [] };
    const verdicts = Object.values(rules).map((solves) => solves(typical));
    return { ...bar, tiles: toTiles(typical), verdicts, isCause };
  });
  const title = `${name}: ${formatCount(tasks.length, 'task')}`;
  return {
    title,
    subtitle: 'of one seed, by outcome',
    tilesHeading,
    rules: Object.keys(rules),
    bars,
    isLarge: true,
  };
}

/** The answers before any debate: the right ones, the commonest mistake if agents share it, and the rest. */
function listAnswers({ right, mistakes }: TaskTally, agents: number): WallTile[] {
  const shared = mistakes[0] > 1 ? mistakes[0] : 0;
  const blocks: WallTile[] = [
    { state: 'right', size: right },
    { state: 'wrong', size: shared, text: 'a' },
    { state: 'wrong', size: sum(mistakes) - shared },
    { state: 'none', size: agents - right - sum(mistakes) },
  ];
  return blocks
    .filter(({ size }) => size > 0)
    .flatMap((block) => (agents > MAX_TILES ? block : range(block.size).map(() => ({ ...block, size: 1 }))));
}

function buildAnswerWall(row: WallRow): Wall {
  const { agents, rule } = row.replay;
  const answers = {
    tilesHeading: 'Typical answers',
    toTiles: (task: TaskTally) => listAnswers(task, agents),
  };
  if (rule === 'check')
    return countOutcomes(row, {
      ...answers,
      outcomes: CHECK_OUTCOMES,
      rules: { Vote: winsVote, Checker: isSolved },
    });
  if (rule !== 'debate')
    return countOutcomes(row, { ...answers, outcomes: VOTE_OUTCOMES, rules: { Vote: isSolved } });
  const wall = countOutcomes(row, {
    ...answers,
    outcomes: DEBATE_OUTCOMES,
    rules: { Vote: winsVote, Debate: isSolved },
  });
  return { ...wall, isLarge: false };
}

function buildHandoffWall(row: WallRow): Wall {
  const { steps, attempts } = row.replay;
  const authors = steps.map((_, step) => attempts.find((attempt) => attempt.step === step)?.agent);
  const followsHandoff = (step: number): boolean =>
    step > 0 && authors[step] !== undefined && authors[step] !== authors[step - 1];
  const toTiles = ({ parts }: TaskTally): WallTile[] =>
    parts.flatMap(({ state }, step) => {
      const tile = { state, size: 1, text: state === 'wrong' ? undefined : String(step + 1) };
      return followsHandoff(step) ? [ARROW, tile] : [tile];
    });
  const tilesHeading = 'Typical task; → is a handoff';
  return countOutcomes(row, { outcomes: HANDOFF_OUTCOMES, tilesHeading, toTiles, rules: {} });
}

function describeAuthors(expertShare: number): string {
  if (expertShare === 0 || expertShare === 1) return expertShare ? 'experts' : 'non-experts';
  return expertShare > 0.5 ? 'mostly experts' : 'mostly non-experts';
}

function buildSkillWall(rows: readonly WallRow[]): Wall {
  const bars = rows.map(({ name, tasks }): WallBar => {
    const parts = tasks.flatMap((task) => task.parts);
    const expertShare = mean(parts, ({ isByExpert }) => Number(isByExpert)) ?? 0;
    const share = mean(parts, ({ state }) => Number(state === 'right')) ?? 0;
    const typicalParts = findTypical(tasks)?.parts ?? [];
    return {
      value: `${Math.round(100 * share)}%`,
      label: `${name} (${describeAuthors(expertShare)})`,
      tone: 'right',
      share,
      tiles: typicalParts.map(({ state }) => ({ state, size: 1 })),
      verdicts: [],
    };
  });
  const subtitle = `a task needs all ${rows[0].replay.steps.length}`;
  return { title: 'Parts right', subtitle, tilesHeading: 'Typical task', rules: [], bars, isLarge: false };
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
  const choosesAnswer = rule === 'vote' || rule === 'lead' || rule === 'check' || rule === 'debate';
  return choosesAnswer ? buildAnswerWall(first) : undefined;
}
