/** The headline of a process with measurements. What they show comes first, and the steps second. */
import { say, type Wording } from '../../content/examples/finding.ts';
import { formatNumber } from '../../engine/contract/format.ts';
import { passesPerTask, type Process } from '../../engine/contract/processSteps.ts';
import { formatAmount, formatRate, formatStepTime } from '../../engine/contract/processText.ts';
import { countAgents } from './changes.ts';
import type { ProcessFinding } from './teamSize.ts';
import type { Limit } from './limits.ts';
import {
  type MeasuredFit,
  convert,
  estimateBetween,
  isForeseen,
  isTolerable,
  type MeasuredPoint,
  type Turn,
} from './measured.ts';
import { largestSize } from './survey.ts';
import {
  bold,
  formatEstimate,
  formatOutput,
  ONE_EACH,
  type Period,
  periodOfArrivals,
  wordRepeats,
  wordSize,
} from './wording.ts';

export const RANGE_NOTE = 'Such ranges held about 2 times in 3.';
export const RANGE_LABEL = 'Range that held about 2 times in 3';

const percent = (share: number): string => `${formatNumber(Math.round(100 * share))}%`;

const formatValue = ({ tasks }: Process, value: number, period: Period): string =>
  tasks > 0 ? formatStepTime(value, 2) : formatOutput(value, 'task', period);

/** A factor of speed, as the change of a batch's time or of the output. */
function formatGain({ tasks }: Process, gain: number): string {
  const factor = tasks > 0 ? 1 / gain : gain;
  if (factor >= 2) return `${formatEstimate(factor)} times ${tasks > 0 ? 'the time' : 'as much'}`;
  const change = factor < 0.01 ? 'over 99%' : percent(Math.abs(factor - 1));
  if (change === '0%') return tasks > 0 ? 'the same time' : 'the same';
  return `${change} ${factor > 1 ? 'more' : 'less'}${tasks > 0 ? ' time' : ''}`;
}

function wordTurn({ process, largest }: MeasuredFit, { kind, agents, gain }: Turn): Wording {
  const course =
    process.tasks > 0
      ? { falls: 'more take longer', levels: 'more save little' }
      : { falls: 'output falls', levels: 'more add little' };
  return say`Beyond ${bold(countAgents(agents))}, ${course[kind]}: you measured ${formatGain(process, gain)} with ${formatNumber(largest.agents)}.`;
}

/** What was measured, if the steps have no part in the answer. */
function wordMeasured({ process, points, largest }: MeasuredFit, period: Period): Wording {
  const [size, before] = [countAgents(largest.agents), points.at(-2)];
  if (!before) return say`You measured ${bold(formatValue(process, largest.value, period))} with ${size}.`;
  const gain = convert(process, largest.value) / convert(process, before.value);
  return say`From ${formatNumber(before.agents)} to ${size}, you measured ${bold(formatGain(process, gain))}.`;
}

function wordLimit({ process, largest }: MeasuredFit, { step, perHour }: Limit): Wording {
  const { name, rate, rateSeconds, uses } = process.steps[step];
  const limit = formatRate(rate, rateSeconds);
  if (process.tasks === 0)
    return say`At ${limit}, ${bold(name)} allows only ${bold(formatOutput(perHour, 'task', periodOfArrivals(perHour, rateSeconds)))}.`;
  const passes = passesPerTask(process.steps, Math.min(largest.agents, process.tasks))[step];
  const needed = formatAmount(Number((process.tasks * passes * uses).toPrecision(3)));
  return say`${bold(name)} uses ${needed} in all, so at ${limit} it takes about ${bold(formatStepTime(convert(process, perHour), 2))}.`;
}

function wordAgreement({ process, largest: { agents }, ratio }: MeasuredFit): Wording {
  const agrees = isTolerable(ratio);
  const yours = (plural: string, singular: string): string =>
    agents === 1 ? `Your agent ${singular}` : `Your ${countAgents(agents)} ${plural}`;
  if (!agrees && ratio > 1) {
    const lead = ratio < 2 ? percent(ratio - 1) : `a factor of ${formatNumber(ratio, 2)}`;
    return say`${yours('beat', 'beats')} these steps by ${bold(lead)}, so check the times.`;
  }
  if (process.tasks > 0) {
    if (ratio < 1 / 2)
      return say`${yours('take', 'takes')} ${bold(`${formatEstimate(1 / ratio)} times`)} as long as these steps need.`;
    const excess = agrees ? 'about as long as' : say`${bold(`${percent(1 / ratio - 1)} longer`)} than`;
    return say`${yours('take', 'takes')} ${excess} these steps need.`;
  }
  // Some output is never “100% less”.
  const lack = ratio < 0.01 ? 'over 99%' : percent(1 - ratio);
  const shortfall = agrees ? 'about what' : say`${bold(`${lack} less`)} than`;
  return say`${yours('finish', 'finishes')} ${shortfall} these steps allow.`;
}

function wordForecast(comparison: MeasuredFit, period: Period): Wording {
  const { process, largest, forecast, standsAlone } = comparison;
  const { agents } = largest;
  const limit = largestSize(process);
  if (!forecast) {
    if (agents >= limit) return limit === process.tasks ? say`${ONE_EACH}` : [];
    const sizes = [Math.floor(agents / 2), 2 * agents].filter((size) => size >= 1 && size <= limit);
    return say`Measure ${sizes.join(' or ')} agents to see whether more help.`;
  }
  const opening = `From your measurements${standsAlone ? ' alone' : ''}, ${formatNumber(forecast.agents)} would`;
  function range(format: (value: number) => string, ends: number[]): Wording {
    const [low, high] = ends.map(format);
    return low === high ? say`about ${bold(low)}` : bold(`${low} to ${high}`);
  }
  const ends = [forecast.low, forecast.high];
  return process.tasks > 0
    ? say`${opening} take ${range((seconds) => formatStepTime(seconds, 2), ends)}.`
    : say`${opening} finish ${range((perHour) => formatEstimate(perHour * period.hours), ends)} ${period.name}.`;
}

/** What holds for the size that is set, or else what to try next. */
function wordOutlook(comparison: MeasuredFit, period: Period, finding?: ProcessFinding): Wording {
  const own = finding && {
    agents: finding.agents,
    value: finding.work === 'batch' ? finding.seconds : finding.rate,
  };
  const { process, points, agrees, turn, suspect, spent, forecast } = comparison;
  const isBatch = process.tasks > 0;
  const format = ({ value }: MeasuredPoint): Wording => bold(formatValue(process, value, period));
  const would = (point: MeasuredPoint): Wording =>
    say`${formatNumber(point.agents)} would ${isBatch ? 'take' : 'finish'} about ${format(point)}`;
  if (suspect)
    return say`Did ${countAgents(suspect.agents)} really ${isBatch ? 'finish the whole batch in' : 'finish'} ${format(suspect)}?`;
  const between = own && estimateBetween(comparison, own.agents);
  if (turn?.kind === 'falls' && own && own.agents > turn.agents)
    return say`Go back to ${formatNumber(turn.agents)}${between && say`, since ${would(between)}`}.`;
  if (between) return say`Between your measurements, ${would(between)}.`;
  if (spent) return wordLimit(comparison, spent);
  if (turn && comparison.standsAlone) return say`This is from your measurements alone.`;
  if (turn)
    return isForeseen(turn)
      ? wordAgreement(comparison)
      : say`These steps promise ${formatGain(process, turn.promised)}, so they miss something.`;
  if (
    own &&
    !finding.growsStale &&
    agrees &&
    !forecast &&
    !points.some(({ agents }) => agents === own.agents)
  )
    return say`By the steps alone, ${would(own)}.`;
  return wordForecast(comparison, period);
}

/** Whether the steps name a limit and a size that the measurements bear out. A measured fall speaks for itself. */
export const isBorneOut = ({ confirms, turn }: MeasuredFit, { diagnosis, size }: ProcessFinding): boolean =>
  confirms && turn?.kind !== 'falls' && diagnosis.cause !== undefined && size < Infinity;

/** No hidden limit is named, since two sizes seldom reveal one. */
export function wordComparison(comparison: MeasuredFit, period: Period, finding?: ProcessFinding): Wording {
  const { process, largest, turn, exceeded, standsAlone } = comparison;
  if (exceeded) {
    const limit = wordLimit(comparison, exceeded);
    if (turn) return say`${wordTurn(comparison, turn)}\n${limit}`;
    const { agents, value } = exceeded.by;
    return say`${limit}\nYou measured ${formatValue(process, value, period)} with ${formatNumber(agents)}, so check the limit.`;
  }
  const repeats = standsAlone
    ? []
    : wordRepeats({ process, agents: largest.agents }, convert(process, largest.value));
  if (finding && isBorneOut(comparison, finding))
    return say`${wordAgreement(comparison)}\n${wordSize(finding)}${repeats}`;
  const withoutTurn = standsAlone ? wordMeasured(comparison, period) : wordAgreement(comparison);
  const lead = turn ? wordTurn(comparison, turn) : withoutTurn;
  const outlook = wordOutlook(comparison, period, finding);
  return say`${lead}${outlook.length > 0 && '\n'}${outlook}${repeats}`;
}
