/** The headline of Design a team: what more agents do, and the largest loss. It is bookkeeping, and names no remedy. */
import {
  metricOf,
  type Use,
  USE_IDS,
  USES,
} from '../../engine/modules/environments/workloads/learningTeam/time.ts';
import type { ExampleAnswer } from './answer.ts';
import { type DesignPoint, type DesignResult, say, type Wording } from './finding.ts';
import { doublingFactor, findEnough, lastPoint, sizeOf } from './lines.ts';

/** An added agent adds less if it adds at most this share of what one did on average in a team of half the size. */
const LESS = 0.8;
/** If the last doubling of the team multiplies its output by less than this, the output has stopped growing. */
const STALLS = 1.15;
/** A team that has stalled is large enough with this share of its final output. */
const ENOUGH = 0.9;

const LOSSES = USE_IDS.filter((use) => use !== 'solving');

const pathOf = (use: Use): string => `environment.${metricOf(use)}`;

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

function wordGrowth(team: DesignResult): Wording {
  const { peak } = team.shape;
  if (peak !== undefined) return say`The team solves most with about ${sizeOf(peak)}.`;
  if (doublingFactor(team) >= STALLS)
    return slowsDown(team) ? say`More agents add less and less.` : say`More agents keep solving more.`;
  const enough = findEnough(team, (mean) => mean >= ENOUGH * lastPoint(team).mean) ?? lastPoint(team).at;
  return say`Beyond about ${sizeOf(enough)}, more add little.`;
}

function wordLoss({ at, metric }: DesignPoint): Wording {
  const loss = LOSSES.reduce((largest, use) =>
    metric(pathOf(use)) > metric(pathOf(largest)) ? use : largest,
  );
  const share = Math.round(metric(pathOf(loss)));
  return at === 1
    ? say`Your one agent spends ${share}% of its time ${USES[loss].phrase.replace('their', 'its')}.`
    : say`Your ${at} spend ${share}% of their time ${USES[loss].phrase}.`;
}

export const answerDesign: ExampleAnswer = {
  word: ({ current }) => say`${wordGrowth(current)}\n${wordLoss(current.now)}`,
  metrics: LOSSES.map(pathOf),
};
