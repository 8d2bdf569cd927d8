/**
 * The headline that says whether a team beats the baselines, such as one agent, and how large it has to be. A `Lead`
 * compares two results, and its `relation` says where `first` stands against `second`.
 */

import { type Comparison, type Lead, measureLead, type Result, selectBest, tieMargin } from './comparison.ts';
import { quoteFigures } from './figures.ts';
import { axisPhrase, listDesigns } from './format.ts';
import {
  describeLead,
  findResult,
  type Headline,
  joinSentences,
  replyTo,
  type Subject,
} from './headlineParts.ts';
import type { SweepMetric } from './sweep.ts';

/** The best team against the strongest baseline. */
export function writeBaseline(comparison: Comparison, subject: Subject): Headline {
  const { sweep, columns } = comparison;
  const { metric } = sweep;
  // A column holds the results at one team size, and has a verdict where teams compete. Smallest size first.
  const bestBySize = columns
    .filter(({ verdict }) => verdict)
    .map(({ results }) => selectBest(results.filter(({ isBaseline }) => !isBaseline)));
  const baselines = columns[0].results.filter(({ isBaseline }) => isBaseline);
  const strongest = selectBest(baselines);
  // The answer is the smallest team that is as good as any, if that beats the baseline.
  const claim = measureLead(metric, selectSmallest(metric, bestBySize), strongest);
  if (claim.relation !== 'ahead')
    return writeBestTeam(comparison, subject, selectBest(bestBySize), baselines);
  return {
    answer: joinSentences(
      replyTo(metric, subject, claim),
      describeLead(metric, claim, nameTeams(comparison, claim)),
    ),
    details: joinSentences(
      quoteLead(comparison, claim, { namesPlace: false }),
      describeLargerTeams(comparison, claim, bestBySize),
    ),
    range: [claim.first.at, claim.first.at],
    focus: claim.first,
    claim,
  };
}

/** The fallback, about `focus`, the best team of any size. It may at least beat a weaker baseline. */
function writeBestTeam(
  comparison: Comparison,
  subject: Subject,
  focus: Result,
  baselines: readonly Result[],
): Headline {
  const { metric } = comparison.sweep;
  const strongest = selectBest(baselines);
  const lead = measureLead(metric, focus, strongest);
  const isAhead = lead.relation === 'ahead';
  const leadOverWeaker = baselines
    .map((other) => measureLead(metric, focus, other))
    .find(({ relation }) => relation === 'ahead');
  return {
    answer: joinSentences(
      replyTo(metric, subject, lead),
      describeLead(metric, lead, isAhead ? nameTeams(comparison, lead) : 'The best team'),
    ),
    details: joinSentences(
      quoteLead(comparison, lead, { namesPlace: !isAhead }),
      leadOverWeaker && !isAhead && describeLead(metric, leadOverWeaker, 'It'),
    ),
    focus,
    claim: lead.relation === 'behind' ? measureLead(metric, strongest, focus) : leadOverWeaker,
  };
}

/** Quotes a team, with its equals that have the same relation to the baseline. `namesPlace` adds the team size. */
function quoteLead(comparison: Comparison, lead: Lead, { namesPlace }: { namesPlace: boolean }): string {
  const { sweep } = comparison;
  const results = findEqualTeams(comparison, lead).filter(
    (team) => measureLead(sweep.metric, team, lead.second).relation === lead.relation,
  );
  return quoteFigures(sweep, { results, rival: lead.second, namesPlace });
}

/** The first result whose `score`, its mean on the selection seeds, is within half the tie margin of the best. */
function selectSmallest(metric: SweepMetric, results: readonly Result[]): Result {
  const best = selectBest(results);
  return results.find(({ score }) => best.score - score <= tieMargin(metric, best.score, score) / 2) ?? best;
}

/** The team of a lead, and the teams of its size that it does not beat. */
function findEqualTeams({ sweep: { metric }, columns }: Comparison, { first }: Lead): Result[] {
  const results = columns.find(({ at }) => at === first.at)?.results ?? [];
  return results.filter(
    (team) => team === first || (!team.isBaseline && measureLead(metric, first, team).relation !== 'ahead'),
  );
}

/** Names a team's design only together with all that equal it, and only if the lead holds for each of them. */
function nameTeams(comparison: Comparison, lead: Lead): string {
  const { axis, metric, designs } = comparison.sweep;
  const equal = findEqualTeams(comparison, lead);
  const size = axisPhrase(axis, lead.first.at);
  if (equal.some((team) => measureLead(metric, team, lead.second).relation !== lead.relation))
    return `The best teams of ${size}`;
  const areAllEqual = equal.length > 1 && equal.length === designs.length;
  return `${areAllEqual ? 'Every team design' : listDesigns(equal)} with ${size}`;
}

/** What happens beyond the smallest team that is as good as any. */
function describeLargerTeams(comparison: Comparison, claim: Lead, teams: readonly Result[]): string {
  const { axis, metric } = comparison.sweep;
  const equal = findEqualTeams(comparison, claim);
  const declined = equal.flatMap((team) => {
    const largest = findResult(comparison, team.design.id, axis.values.at(-1));
    return largest && measureLead(metric, team, largest).relation === 'ahead' ? [largest] : [];
  });
  if (declined.length > 0) {
    const who = declined.length > 1 && declined.length === equal.length ? 'they' : listDesigns(declined);
    return `With ${axisPhrase(axis, declined[0].at)}, ${who} got worse.`;
  }
  const larger = teams
    .filter(({ at }) => at > claim.first.at)
    .map((team) => measureLead(metric, claim.first, team).relation);
  const levelsOff =
    larger.length > 0 && larger.every((relation) => relation === 'tied' || relation === 'ahead');
  return levelsOff ? 'Larger teams added little.' : '';
}
