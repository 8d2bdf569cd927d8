/** The reasons that are one part of a sum: a cause of failure, a kind of message, or a way to lose time. */
import { greatest } from 'd3';
import { countBreakdowns, type Parts } from '../../../analysis/studies/scaling/causes.ts';
import { inSentence } from '../../../analysis/studies/sweep/format.ts';
import { say } from '../../../content/examples/finding.ts';
import { formatPlotted } from '../../../document/format.ts';
import { CLEAR_RATIO, type Clause, type Gap, measureGap, MOST, type Runs } from './gap.ts';

/** A cause of failure must cost one design this many points more than the other. */
const MIN_POINTS = 5;

type Part = Parts['parts'][number];

/** A breakdown of the first design, if it adds up for each of the runs. Its amounts are in their order. */
function countParts(runs: readonly Runs[], id?: string): Parts | undefined {
  const { plan, measure } = runs[0].point;
  const breakdowns = plan.breakdowns.filter((one) => one.id === id);
  // Samples are sorted by their place on the axis, which would swap a team and a single agent.
  const samples = runs.map(({ sample }, at) => ({ ...sample, at }));
  const counted = countBreakdowns(breakdowns, { ...measure, breakdown: id }, samples).at(0);
  return counted?.sizes.length === runs.length ? counted : undefined;
}

const excessOf = ({ amounts: [behind, ahead] }: Part): number => behind - ahead;

/** "its agents are idle 38% of the time, against 17%". Undefined if the module has no words for the part. */
function wordPart({ runs }: Gap, { id }: Parts, { index, amounts }: Part): Clause {
  const clause = runs[0].point.plan.breakdowns.find((one) => one.id === id)?.parts.at(index)?.clause;
  const [more, less] = amounts.map((amount) => formatPlotted(Math.round(amount), '%'));
  if (!clause) return undefined;
  return say`${clause.replace('{share}', more)}, against ${less}`;
}

const withWinner = ({ contenders }: Gap, clause: Clause): Clause =>
  clause && say`${clause} for ${contenders[1].name}`;

export function explainByFailures(gap: Gap): Clause {
  const { runs, rules } = gap;
  const failures = countParts(runs, runs[0].point.measure.breakdown);
  if (failures?.sum !== 'complement') return undefined;
  const cause = greatest(failures.parts, excessOf);
  // The first cause takes every failure that has no other, so it only restates the result.
  if (!cause || cause.index === 0) return undefined;
  // Some of the tasks that this cause ends would have failed anyway, so only the others count.
  const gain = (excessOf(cause) * runs[0].mean) / (100 - cause.amounts[0]);
  const holdsGap = gain >= Math.max(MOST * measureGap(runs, rules), MIN_POINTS);
  return holdsGap ? withWinner(gap, wordPart(gap, failures, cause)) : undefined;
}

/** Two protocols send different kinds of message, so one kind must be larger than the whole gap. */
export function explainByMessages({ runs: [behind, ahead] }: Gap): Clause {
  const messages = countParts([behind], behind.point.measure.breakdown);
  if (messages?.sum !== 'measure' || messages.total !== 'messages') return undefined;
  const kind = greatest(messages.parts, ({ amounts }) => amounts[0]);
  // The first kind is the useful messages, and that there are more of them only restates the result.
  if (!kind || kind.index === 0 || behind.mean < CLEAR_RATIO * ahead.mean) return undefined;
  const [amount] = kind.amounts;
  if (amount < Math.max(MOST * behind.mean, behind.mean - ahead.mean)) return undefined;
  const share = formatPlotted((100 * amount) / behind.mean, '%');
  return say`it spends ${share} of its messages on ${inSentence(kind.label)}`;
}

/** The result must be in proportion to the useful time. A share of failures is not, since failures also cause idling. */
export function wordLostTime(gap: Gap): Clause {
  const { runs, rules } = gap;
  const [{ point, sample }, ahead] = runs;
  if (rules.isPercent || point.measure.kind === 'cost' || sample.agents !== ahead.sample.agents)
    return undefined;
  const time = countParts(runs, point.plan.breakdowns.find(({ isCapacity }) => isCapacity)?.id);
  if (time?.parts[0].index !== 0) return undefined;
  const [useful, ...losses] = time.parts;
  const accounted = Math.log(useful.amounts[1] / useful.amounts[0]) / measureGap(runs, rules);
  const loss = greatest(losses, excessOf);
  const isProportional = accounted >= MOST && accounted <= 1 / MOST;
  return isProportional && loss && excessOf(loss) >= -MOST * excessOf(useful)
    ? wordPart(gap, time, loss)
    : undefined;
}

export const explainByLostTime = (gap: Gap): Clause => withWinner(gap, wordLostTime(gap));
