/** The headline of a process: what more agents do and where they wait, and then what the fix would do. */
import { least } from 'd3';
import { say, type Wording } from '../../content/examples/finding.ts';
import type { System } from '../../content/yourSystem/starts.ts';
import { formatMoney, formatNumber } from '../../engine/contract/format.ts';
import {
  hasConflicts,
  MAX_PROCESS_AGENTS,
  rateCapacityPerHour,
  SECONDS_PER_DAY,
  SECONDS_PER_HOUR,
  TOKEN_ROUNDING,
} from '../../engine/contract/processSteps.ts';
import {
  formatPeriod,
  formatStepTime,
  guessPeriodSeconds,
  MAX_READABLE_COUNT,
} from '../../engine/contract/processText.ts';
import { type Proposal, countAgents } from './changes.ts';
import { priceOfRework } from './cost.ts';
import { WORTHWHILE } from './diagnosis.ts';
import type {
  ArrivalsFinding,
  BatchFinding,
  EndlessFinding,
  PileFinding,
  ProcessFinding,
} from './teamSize.ts';
import type { Waits } from './waits.ts';

/** The colours of the fix's line, and of plain ink. */
export const FIX_COLOUR = 1;
const INK = 2;
/** A gain of about this factor reads as “twice”. */
const TWICE = { from: 1.995, to: 2.05 };
/** A wait under this share of the working time, or a shortfall under this share of the arrivals, is as good as none. */
const NEGLIGIBLE = 0.01;
/** A place with this share of a task's wait is named as if it had all of it. */
const NEARLY_ALL = 0.9;

export interface Period {
  /** As it follows a number: "an hour". */
  name: string;
  hours: number;
}

const toPeriod = (seconds: number): Period => ({
  name: formatPeriod(seconds),
  hours: seconds / SECONDS_PER_HOUR,
});

/** The period in which a rate is neither a fraction nor a huge number. */
export function periodOf(perHour: number): Period {
  if (perHour < 1) return toPeriod(SECONDS_PER_DAY);
  return toPeriod(perHour < MAX_READABLE_COUNT ? SECONDS_PER_HOUR : 1);
}

/** The period in which the visitor has given the arrivals, or probably has. */
export const periodOfArrivals = (perHour: number, seconds = guessPeriodSeconds(perHour)): Period =>
  seconds ? toPeriod(seconds) : periodOf(perHour);

/** A count of tasks. Large ones are rounded too, since neither guessed times nor a simulation give more digits. */
export const formatEstimate = (count: number, digits = 2): string =>
  formatNumber(count < 1000 ? count : Number(count.toPrecision(3)), digits);

export function formatOutput(perHour: number, noun = '', { name, hours } = periodOf(perHour)): string {
  const count = formatEstimate(perHour * hours);
  return [count, noun && (count === '1' ? noun : `${noun}s`), name].filter(Boolean).join(' ');
}

export const bold = (text: string, colourIndex = INK): Wording => [{ text, colourIndex }];

function nameSteps({ process }: ProcessFinding, steps: readonly number[]): Wording {
  const [first, second] = steps.map((index) => bold(process.steps[index].name));
  if (steps.length > 2) return bold(`${steps.length} steps`);
  return steps.length === 2 ? say`${first} and ${second}` : first;
}

const nameCause = (finding: ProcessFinding): Wording =>
  nameSteps(finding, finding.diagnosis.cause?.steps ?? []);

/** Why more agents do not help. */
function wordCause(finding: ProcessFinding): Wording {
  const {
    process,
    diagnosis: { cause },
  } = finding;
  const place = nameCause(finding);
  if (cause?.kind === 'slowdown') return say`each one slows ${place}`;
  if (cause?.kind === 'clog')
    return say`conflicting work must repeat ${cause.steps.length === 1 ? say`“${place}”` : place}`;
  if (cause?.kind === 'conflicts') return say`their work ${bold('conflicts')}`;
  const isQuota = cause?.steps.every(
    (index) => process.steps[index].resets && cause.fix.process.steps[index].rate > process.steps[index].rate,
  );
  return isQuota ? say`they wait for the quota of ${place} to reset` : say`they queue at ${place}`;
}

/** A simulated size may be off by one or two. */
const hedge = ({ isCalculated }: ProcessFinding): string => (isCalculated ? '' : 'about ');

export const ONE_EACH = 'Every task has its own agent, so more cannot help.';
const STILL_HELP = `still help at ${formatNumber(MAX_PROCESS_AGENTS)}, the most that this page calculates.`;

function wordOutput(finding: EndlessFinding): Wording {
  const { diagnosis, size, agents, rate } = finding;
  const { shape, cause, most } = diagnosis;
  if (shape === 'linear')
    return say`You have listed no limit, so every agent adds ${formatOutput(rate / agents, 'task')}.`;
  if (shape === 'far') return say`More agents ${STILL_HELP}`;
  const place = nameCause(finding);
  const isConflict = cause?.kind === 'conflicts';
  if (size === Infinity)
    return isConflict
      ? say`${bold('Conflicts')} cap output at ${formatOutput(most)}.`
      : say`Each agent slows ${place}, which caps output at ${formatOutput(most)}.`;
  const limit = `${size > 1 ? hedge(finding) : ''}${countAgents(size)}`;
  if (shape === 'falls') return say`Output falls beyond ${limit}, because ${wordCause(finding)}.`;
  const levelling = say`Beyond ${limit}, more add little, because ${wordCause(finding)}.`;
  if (cause?.kind !== 'queue') {
    if (agents >= size) return levelling;
    const reason = isConflict ? say`Agents’ work ${bold('conflicts')}` : say`Each agent slows ${place}`;
    return say`${reason}, so more help less and less, up to about ${formatNumber(size)}.`;
  }
  if (size === 1) return say`A second agent adds little, because it queues at ${place}.`;
  return agents < size
    ? say`More agents help up to about ${formatNumber(size)}, then queue at ${place}.`
    : levelling;
}

function wordGain(gain: number): string {
  if (gain >= TWICE.to) return `give you ${formatNumber(gain, 2)} times the output`;
  return gain >= TWICE.from ? 'double your output' : `raise your output by ${Math.round(100 * (gain - 1))}%`;
}

function wordFix({ fix, fixed, diagnosis, size }: EndlessFinding, colour: number): Wording {
  if (!fix?.action || !fixed || diagnosis.shape === 'far') return [];
  const opening = say` ${bold(fix.action, colour)} would`;
  if (fixed.gain >= WORTHWHILE) return say`${opening} ${wordGain(fixed.gain)}.`;
  if (fixed.bend === Infinity) return say`${opening} let more agents keep helping.`;
  const reach = diagnosis.cause?.kind === 'clog' ? fixed.peak : fixed.bend;
  const movesBend = reach > size && fixed.most >= WORTHWHILE * diagnosis.most;
  return movesBend ? say`${opening} let up to ${formatNumber(reach)} agents help.` : [];
}

/** What a task costs, and how much of that goes into passes that are repeated. Empty without a price. */
function wordCost({ process, agents, cost }: EndlessFinding): Wording {
  if (cost === undefined) return [];
  const rework = priceOfRework(process.steps, agents);
  const part = rework >= NEGLIGIBLE * cost && `, of which repeated steps take ${formatMoney(rework, '$', 2)}`;
  return say` A finished task costs ${formatMoney(cost)}${part}.`;
}

function wordBatchSize(finding: BatchFinding): Wording {
  const { diagnosis, size, agents, process } = finding;
  const { shape, cause } = diagnosis;
  if (size === Infinity) return say`More ${STILL_HELP}`;
  if (process.tasks === 1) return say`One task needs only one agent.`;
  if (!cause && size === process.tasks)
    return agents < size ? say`More save time until every task has its own agent.` : say`${ONE_EACH}`;
  const beyond = `Beyond ${size > 1 ? 'about ' : ''}${formatNumber(size)}`;
  const leastSeconds = (SECONDS_PER_HOUR * process.tasks) / diagnosis.most;
  if (!cause && process.startSeconds > leastSeconds / 2)
    return say`${beyond}, more save little: each needs ${formatStepTime(process.startSeconds)} to start.`;
  if (!cause) return say`${beyond}, more save little: the slowest tasks set the time.`;
  const place = nameCause(finding);
  if (shape === 'falls') return say`${beyond}, more take longer, because ${wordCause(finding)}.`;
  return cause.kind === 'queue' && agents < size
    ? say`More save time up to about ${formatNumber(size)}, then queue at ${place}.`
    : say`${beyond}, more save little, because ${wordCause(finding)}.`;
}

/** A further sentence, if a quota lets a batch through but would stop it from being run again and again at `perHour`. */
export function wordRepeats({ process: { steps, tasks }, agents }: System, perHour: number): string {
  const quotas = steps.flatMap(({ resets, rateSeconds }, index) =>
    resets ? { rateSeconds, allowed: rateCapacityPerHour(steps, index, Math.min(agents, tasks)) } : [],
  );
  const quota = least(quotas, ({ allowed }) => allowed);
  if (tasks === 0 || !quota || quota.allowed >= perHour) return '';
  const count = Math.floor((quota.allowed * quota.rateSeconds) / SECONDS_PER_HOUR / tasks + TOKEN_ROUNDING);
  if (count === 0) return '';
  const batches = count === 1 ? 'one such batch' : `${formatNumber(count)} such batches`;
  return ` The quota allows ${batches} ${formatPeriod(quota.rateSeconds)}.`;
}

/** What holds the batch back. */
function wordBatchCause(finding: BatchFinding, colour: number): Wording {
  const { secondsWithoutWaves } = finding;
  if (secondsWithoutWaves === undefined) return wordBatchSize(finding);
  return say`Each wave waits for its slowest task: ${bold('without waves', colour)}, it would take ${formatStepTime(secondsWithoutWaves, 2)}.`;
}

function wordBatch(finding: BatchFinding, colour: number): Wording {
  const { agents, process, seconds, cost } = finding;
  const bill = cost !== undefined && `, for ${formatMoney(cost)}`;
  const who = agents === 1 ? 'Your agent finishes' : `Your ${countAgents(agents)} finish`;
  const what = process.tasks === 1 ? 'the task' : `the ${formatNumber(process.tasks)} tasks`;
  return say`${who} ${what} in about ${formatStepTime(seconds, 2)}${bill}.\n${wordBatchCause(finding, colour)}${wordRepeats(finding, finding.rate)}`;
}

/** The fix for too many arrivals may also raise limits at steps that the headline has not blamed. */
function nameRemedy(finding: ArrivalsFinding, fix: Proposal, colour: number): Wording {
  const { process, diagnosis } = finding;
  const changed = [...process.steps.keys()].filter(
    (index) => fix.process.steps[index] !== process.steps[index],
  );
  return changed.every((index) => diagnosis.cause?.steps.includes(index))
    ? bold(fix.short, colour)
    : say`${bold('higher limits', colour)} at ${nameSteps(finding, changed)}`;
}

function wordOverload(finding: ArrivalsFinding, colour: number): Wording {
  const { diagnosis, process, fix, sizeWithFix = Infinity } = finding;
  const { most, cause } = diagnosis;
  if (!cause || diagnosis.shape === 'far' || most > WORTHWHILE * process.arrivalsPerHour)
    return say`Even ${countAgents(MAX_PROCESS_AGENTS)}, the most that this page calculates, do not keep up.`;
  const { name, hours } = periodOfArrivals(process.arrivalsPerHour, finding.periodSeconds);
  const [allowed, demand] = [most, process.arrivalsPerHour].map((rate) => formatNumber(rate * hours));
  const capacity =
    most < process.arrivalsPerHour && allowed !== demand
      ? `${allowed} arrivals ${name}, not ${demand}`
      : `${demand} arrivals ${name} at the very most`;
  const place = nameCause(finding);
  const limit = {
    queue: say`${place} ${cause.steps.length > 1 ? 'cope' : 'copes'} with ${capacity}`,
    slowdown: say`they slow ${place}, and cope with ${capacity}`,
    clog: say`${wordCause(finding)}, so they cope with ${capacity}`,
    conflicts: say`${wordCause(finding)}, so they cope with ${capacity}`,
  }[cause.kind];
  const remedy =
    fix &&
    sizeWithFix < Infinity &&
    say`\nWith ${nameRemedy(finding, fix, colour)}, ${countAgents(sizeWithFix)} would keep up.`;
  return say`No number of agents keeps up: ${limit}.${remedy}`;
}

function wordNeed(finding: ArrivalsFinding): Wording {
  const { size, short } = finding;
  const need = say`It takes ${size > 1 && hedge(finding)}${countAgents(size)} to keep up`;
  if (short?.obstacle)
    return say`${need}, and more do not shorten the wait at ${nameSteps(finding, [short.obstacle.step])}.`;
  if (!short?.size) return say`${need}.`;
  return short.size > size
    ? say`${need}, and ${formatNumber(short.size)} for short waits.`
    : say`${need} with short waits.`;
}

function wordWaits(
  finding: ArrivalsFinding,
  { working, forAgent, atSteps, longest, isRough }: Waits,
): Wording {
  const total = forAgent + atSteps;
  if (total < NEGLIGIBLE * working) return say`a task hardly waits`;
  const atStep = longest && longest.seconds > forAgent ? longest : undefined;
  const place = atStep ? say`at ${nameSteps(finding, [atStep.limit.step])}` : say`for an agent`;
  if (isRough) return say`there is little to spare, so tasks wait long ${place}`;
  const isOnlyPlace = (atStep?.seconds ?? forAgent) >= NEARLY_ALL * total;
  // The few tasks that take a step wait much longer there than the mean over all of them.
  const who = atStep && finding.process.steps[atStep.limit.step].share < 1 ? 'the average task' : 'a task';
  return say`${who} waits about ${formatStepTime(total, 2)}${!isOnlyPlace && ', mainly'} ${place}`;
}

function wordArrivals(finding: ArrivalsFinding, colour: number): Wording {
  const { size, agents, process, rate, waits, diagnosis } = finding;
  if (size === Infinity) return wordOverload(finding, colour);
  const opening = say`${wordNeed(finding)}\n`;
  const yours = `With your ${formatNumber(agents)}`;
  if (waits) return say`${opening}${yours}, ${wordWaits(finding, waits)}.`;
  if (agents > size && diagnosis.cause?.kind !== 'slowdown' && process.steps.some(hasConflicts))
    return say`${opening}Once all your ${formatNumber(agents)} are busy, ${bold('conflicts')} make them fall behind.`;
  if (agents > size && process.steps.some(({ extraSeconds }) => extraSeconds > 0))
    return say`${opening}Your ${formatNumber(agents)} slow ${nameCause(finding)} so much that they fall behind.`;
  const shortfall = process.arrivalsPerHour - rate;
  if (shortfall > NEGLIGIBLE * process.arrivalsPerHour)
    return say`${opening}${yours}, the backlog grows by ${formatOutput(shortfall, 'task', periodOfArrivals(process.arrivalsPerHour, finding.periodSeconds))}.`;
  return say`${opening}${yours}, there is nothing to spare, so waits grow long.`;
}

function wordPileSize(finding: PileFinding): Wording {
  const { size, steps } = finding;
  const from = size === 1 ? 'Even with one agent' : `From ${hedge(finding)}${countAgents(size)} on`;
  return say`${from}, work piles up at ${nameSteps(finding, steps)}.`;
}

function wordPile(finding: PileFinding): Wording {
  const { size, agents, growth } = finding;
  const opening = say`${wordPileSize(finding)}\nWith your ${formatNumber(agents)},`;
  if (growth > 0)
    return say`${opening} the pile grows by about ${formatOutput(growth, '', periodOf(finding.rate))}.`;
  return agents < size ? say`${opening} it does not.` : say`${opening} the pile grows slowly.`;
}

function wordStale(finding: ProcessFinding): Wording {
  const yours = `With your ${formatNumber(finding.agents)}`;
  const opening =
    finding.work === 'pile'
      ? say`${wordPileSize(finding)}\n`
      : say`${yours}, work piles up after the hand-off.\n`;
  return say`${opening}Waiting work ${bold('conflicts')} ever more, so ${finding.work === 'batch' ? 'the time' : 'output'} cannot be predicted.`;
}

/** The one sentence that names the size and its cause. */
export function wordSize(finding: ProcessFinding): Wording {
  if (finding.work === 'batch') return wordBatchSize(finding);
  if (finding.work === 'arrivals') return wordNeed(finding);
  return finding.work === 'pile' ? wordPileSize(finding) : wordOutput(finding);
}

/** `hasFixLine` is false where the fix has no line whose colour its name could take. */
export function wordProcess(finding: ProcessFinding, hasFixLine = true): Wording {
  const colour = hasFixLine ? FIX_COLOUR : INK;
  // The most arrivals that any team copes with is a figure from before the pile.
  const isOverloaded = finding.work === 'arrivals' && finding.size === Infinity;
  if (finding.growsStale && !isOverloaded) return wordStale(finding);
  if (finding.work === 'batch') return wordBatch(finding, colour);
  if (finding.work === 'arrivals') return wordArrivals(finding, colour);
  if (finding.work === 'pile') return wordPile(finding);
  const fix = wordFix(finding, colour);
  return say`${wordOutput(finding)}${fix.length > 0 ? fix : wordCost(finding)}`;
}

/** For a headline without the table of steps beside it: "With 2 at once in Review". */
export function nameStepOfFix(wording: Wording, fix?: Proposal): Wording {
  if (fix?.step === undefined) return wording;
  const named = `${fix.short} in ${fix.step}`;
  return wording.map((piece) =>
    piece.text === fix.short && piece.colourIndex !== undefined ? { ...piece, text: named } : piece,
  );
}
