/**
 * Recognizes in recorded runs what a workflow cannot express. A visit is one execution of a node, with one or more
 * copies, each a list of attempts. Its `delay` is the gap between the visits that it waited for and its own start.
 * A run's width is the number of copies in its fan-out, and the `wideNodes` are those that have that many.
 */
import { greatest, group, least, mean, median, sum } from 'd3';
import { formatDuration } from '../display.ts';
import { totalLength, union } from '../intervals.ts';
import { round } from '../values.ts';
import type { Observation } from './nodes.ts';
import type { Pilot } from './pilot.ts';
import {
  attemptsOf,
  countConcurrent,
  endsBefore,
  lengthOf,
  MIN_RUNS_PER_WIDTH,
  type RecordedRun,
  type Visit,
  visitsOf,
} from './runs.ts';
import { folderOf } from './widths.ts';

/** Time that the simulation misplaces matters from this share of a run or a task. */
const NOTABLE_SHARE = 0.1;
/** Copies grow with the width if their mean does so by this share of the width's growth. */
const MIN_GROWTH = 0.5;

interface LimitWarning {
  limits: readonly ('concurrency' | 'requestsPerMinute')[];
  text: string;
}

export interface Doubts {
  warnings: string[];
  /** The workflow cannot give the time of these runs, at any setting. */
  missesTime: boolean;
  /** Why it cannot give their time under any of these `limits` of a provider. */
  limitWarnings: LimitWarning[];
  /** Why no width outside the recorded ones can be predicted. */
  widthObstacle?: string;
  /** The runs seem to be of different systems, as in a comparison of groups. */
  isMixed: boolean;
}

const holdsForMost = <T>(items: readonly T[], test: (item: T) => boolean): boolean =>
  2 * items.filter(test).length > items.length;

/** Says how a node that does not have one copy per unit of width grows with it all the same. */
function describeGrowth(name: string, observations: readonly Observation[]): string | undefined {
  const means = [...group(observations, ({ width }) => width)]
    .filter(([, own]) => own.length >= MIN_RUNS_PER_WIDTH)
    .map(([width, own]) => ({ width, copies: mean(own, ({ visit }) => visit.copies.length) ?? 0 }));
  const [narrow, wide] = [least(means, ({ width }) => width), greatest(means, ({ width }) => width)];
  if (!narrow || !wide || narrow === wide) return undefined;
  const growthOfCopies = wide.copies / narrow.copies - 1;
  const growthOfWidth = wide.width / narrow.width - 1;
  if (growthOfCopies < MIN_GROWTH * growthOfWidth) return undefined;
  return `the copies of ${name} grow at another multiple of the width (${round(narrow.copies, 2)} at width ${narrow.width}, ${round(wide.copies, 2)} at width ${wide.width}), which a workflow cannot express`;
}

/** Whether the run went on once some copies had answered: it cancelled the others, or left them running. */
function isRace(visit: Visit, run: RecordedRun): boolean {
  if (visit.copies.length < 2 || run.hasFailed) return false;
  const attempts = attemptsOf([visit]);
  const first = least(attempts, ({ end }) => end) ?? visit;
  // A single task began between the first copy's end and the last one's, and seems to have waited for the first.
  const startsOnFirstAnswer = (next: Visit): boolean =>
    endsBefore(first, next) &&
    !endsBefore(visit, next) &&
    next.copies.length === 1 &&
    next.delay > lengthOf(first) / 2;
  const notableSeconds = NOTABLE_SHARE * lengthOf(visit);
  const answered = attempts.filter(({ output }) => output > 0);
  const wereAborted = attempts.some(({ isAborted }) => isAborted);
  const endedWithOnlyAnswer = answered.length === 1 && visit.end - answered[0].end < notableSeconds;
  const outlastedRun = visit.end - run.end > notableSeconds;
  return wereAborted || endedWithOnlyAnswer || outlastedRun || visitsOf(run).some(startsOnFirstAnswer);
}

function hasRace(observations: readonly Observation[], runs: readonly RecordedRun[]): boolean {
  const fanned = observations.filter(({ visit }) => visit.copies.length > 1);
  return holdsForMost(fanned, ({ visit, run }) => isRace(visit, runs[run]));
}

/** Whether some copy began only after another had finished. */
function hasWaitingCopies({ copies }: Visit): boolean {
  const firstTries = copies.map(([first]) => first);
  const first = least(firstTries, ({ end }) => end);
  return firstTries.some(
    (other) => first && other !== first && other.start >= first.end && other.modelCalls.length > 0,
  );
}

function describeNode(name: string, observations: readonly Observation[], pilot: Pilot): string[] {
  const { runs, wideNodes, concurrency } = pilot;
  const visits = observations.map(({ visit }) => visit);
  const waitShare = median(observations, ({ visit, run }) => visit.delay / lengthOf(runs[run])) ?? 0;
  const wait = formatDuration(median(visits, ({ delay }) => delay) ?? 0);
  return [
    hasRace(observations, runs) &&
      `Runs went on before all copies of ${name} had finished, as when the first answer wins. A workflow cannot express that, so the simulated time is unreliable.`,
    waitShare > NOTABLE_SHARE &&
      `No span explains a wait of about ${wait} before ${name}. It counts as that node’s time, which is unreliable if the wait depends on the width.`,
    !wideNodes.has(name) &&
      visits.some(({ copies }) => copies.length !== visits[0].copies.length) &&
      `The copies of ${name} vary apart from the width, and their mean is used.`,
    concurrency === undefined &&
      holdsForMost(visits, hasWaitingCopies) &&
      `Copies of ${name} waited for one another. The simulation starts them together unless you set a limit.`,
  ].filter((doubt) => doubt !== false);
}

/** A task is simulated as one call, which holds one of the provider's concurrency slots from its start to its end. */
function describeSlots(name: string, observations: readonly Observation[]): LimitWarning[] {
  const attempts = attemptsOf(observations.map(({ visit }) => visit)).filter(
    ({ modelCalls }) => modelCalls.length > 0,
  );
  if (attempts.some(({ modelCalls }) => countConcurrent(modelCalls) > 1))
    return [
      {
        limits: ['concurrency', 'requestsPerMinute'],
        text: `${name} has a nested fan-out, which is simulated as one call. Under a limit, the simulated time is too low.`,
      },
    ];
  const calling = sum(attempts, ({ modelCalls }) => totalLength(union(modelCalls)));
  const outside = 1 - calling / sum(attempts, lengthOf);
  const warnings: LimitWarning[] = [];
  if (outside > NOTABLE_SHARE)
    warnings.push({
      limits: ['concurrency'],
      text: `${name} spends ${Math.round(100 * outside)}% of its time outside model calls, but holds a slot throughout. Under a limit on concurrent calls, the simulated time is too high.`,
    });
  if (attempts.some(({ modelCalls }) => modelCalls.length > 1))
    warnings.push({
      limits: ['requestsPerMinute'],
      text: `${name} makes several model calls, which a limit on requests counts as one.`,
    });
  return warnings;
}

/** A node that every run of one folder visits, and no run of another. Within one folder, files are compared. */
function findUnsharedNode(runs: readonly RecordedRun[], nodes: readonly string[]): string | undefined {
  const folders = group(runs, ({ file }) => folderOf(file));
  const groups = [...(folders.size > 1 ? folders : group(runs, ({ file }) => file)).values()]
    .map((own) => own.filter(({ hasFailed }) => !hasFailed))
    .filter(({ length }) => length >= MIN_RUNS_PER_WIDTH);
  return nodes.find((name) => {
    const visitsNode = (run: RecordedRun): boolean => visitsOf(run).some(({ node }) => node === name);
    return groups.some((own) => own.every(visitsNode)) && groups.some((own) => !own.some(visitsNode));
  });
}

export function findDoubts(pilot: Pilot, observations: ReadonlyMap<string, Observation[]>): Doubts {
  const nodes = [...observations];
  const unevenGrowth = nodes
    .flatMap(([name, own]) => (pilot.wideNodes.has(name) ? [] : (describeGrowth(name, own) ?? [])))
    .at(0);
  const sharing = 'the calls of one model among several slow each other, which a workflow cannot express';
  const widthObstacle = pilot.hasOmittedServer && pilot.widths.length > 0 ? sharing : unevenGrowth;
  const unshared = findUnsharedNode(pilot.runs, [...observations.keys()]);
  return {
    warnings: [
      ...(unshared
        ? [
            `All runs of one file or folder have ${unshared}, and none of another. They seem to be of different systems, so nothing is predicted. Learn each alone, or put the runs of one system into one file.`,
          ]
        : []),
      ...(widthObstacle ? [`Other widths cannot be predicted: ${widthObstacle}.`] : []),
      ...nodes.flatMap(([name, own]) => describeNode(name, own, pilot)),
    ],
    missesTime: nodes.some(([, own]) => hasRace(own, pilot.runs)),
    limitWarnings: nodes.flatMap(([name, own]) => describeSlots(name, own)),
    widthObstacle,
    isMixed: unshared !== undefined,
  };
}
