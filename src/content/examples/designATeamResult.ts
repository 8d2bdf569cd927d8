/** The headline of Design a team: what more agents do, and the largest loss. It is bookkeeping, and names no remedy. */
import {
  findLargestLoss,
  groupUses,
  percentOfLead,
  type TimeGroupId,
} from '../../engine/contract/timeUses.ts';
import { listUses, type Use } from '../../engine/modules/environments/workloads/learningTeam/time.ts';
import type { ExampleAnswer } from './answer.ts';
import { type DesignResult, say, type Wording } from './finding.ts';
import { doublingFactor, lastPoint, sizeOf } from './lines.ts';

/** An added agent adds less if it adds at most this share of what one did on average in a team of half the size. */
const LESS = 0.8;
/** If the last doubling of the team multiplies its output by less than this, the output has stopped growing. */
const STALLS = 1.15;

/** A lead that is busy for this percentage of the time limits a team that has stalled. */
const SATURATED = 90;

/** They complete "lose 40% of their time to". */
const LOSSES: Partial<Record<Use, string>> = {
  slips: 'mistakes',
  guesses: 'mistakes',
  misled: 'mistakes',
  context: 'loading context',
  reading: 'reading reports',
  protection: 'protection',
  leading: 'waiting',
  waiting: 'waiting',
  down: 'crashes',
};

/** The colours of the bar of time. */
const HUES: Partial<Record<TimeGroupId, string>> = { mistakes: 'orange', reading: 'live' };

/** Whether every step of the last doubling adds less. Specialists gain in uneven steps, so one poor step is no trend. */
function slowsDown(team: DesignResult): boolean {
  const [half, ...larger] = team.points.slice(
    Math.max(
      0,
      team.points.findLastIndex(({ at }) => at <= lastPoint(team).at / 2),
    ),
  );
  return larger.every(({ at, mean }, i) => {
    const before = i > 0 ? larger[i - 1] : half;
    return (mean - before.mean) / (at - before.at) <= (LESS * half.mean) / half.at;
  });
}

const hasStalled = (team: DesignResult): boolean => !(doublingFactor(team) >= STALLS);

function wordGrowth(team: DesignResult): Wording {
  if (team.points.every(({ mean }) => mean === 0)) return say`The team solves nothing at any size.`;
  const { peak } = team.shape;
  if (peak !== undefined) return say`The team solves most with about ${sizeOf(peak)}.`;
  // The best size need not be the last, even where the fall after it is too small for a peak.
  const best = Math.max(...team.points.map(({ mean }) => mean));
  if (!hasStalled(team)) {
    if (slowsDown(team)) return say`More agents add less and less.`;
    if (lastPoint(team).mean === best) return say`More agents keep solving more.`;
  }
  const enough = team.points.find(({ mean }) => STALLS * mean > best) ?? lastPoint(team);
  return say`Beyond about ${sizeOf(enough.at)}, more add little.`;
}

function wordLoss(team: DesignResult): Wording {
  const { at, metric } = team.now;
  const uses = listUses((_, id) => metric(id));
  const leading = uses.find(({ id }) => id === 'leading')?.percent ?? 0;
  const busy = Math.round(percentOfLead(leading, at));
  if (busy >= SATURATED && hasStalled(team) && team.now.mean > 0)
    return say`Tasks queue for ${[{ text: `the lead, which is busy ${busy}% of the time`, hue: 'ink' }]}.`;

  const { id, percent, main } = findLargestLoss(groupUses(uses));
  const share = Math.round(percent);
  const cause = `${Math.round(main.percent) === share ? '' : ', mostly'} to ${LOSSES[main.use.id]}`;
  const [subject, own] = at === 1 ? ['one agent loses', 'its'] : [`${at} lose`, 'their'];
  return say`Your ${subject} ${[{ text: `${share}% of ${own} time${cause}`, hue: HUES[id] ?? 'ink' }]}.`;
}

export const answerDesign: ExampleAnswer = {
  word: ({ current }) => say`${wordGrowth(current)}\n${wordLoss(current)}`,
  metrics: ['environment.failed', ...listUses(() => 0).map(({ metric }) => metric)],
};
