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
  // The best team of each size, smallest first.
  const teams = columns
    .filter(({ verdict }) => verdict)
    .map(({ results }) => selectBest(results.filter(({ isBaseline }) => !isBaseline)));
  const baselines = columns[0].results.filter(({ isBaseline }) => isBaseline);
  const strongest = selectBest(baselines);
  const quoteLead = (lead: Lead, { namesPlace }: { namesPlace: boolean }): string => {
    const results = findEqualTeams(comparison, lead).filter(
      (team) => measureLead(metric, team, strongest).relation === lead.relation,
    );
    return quoteFigures(sweep, { results, rival: strongest, namesPlace });
  };

  // The answer is the smallest team that is as good as any, if that beats the baseline.
  const claim = measureLead(metric, selectSmallest(metric, teams), strongest);
  if (claim.relation === 'ahead')
    return {
      answer: joinSentences(
        replyTo(metric, subject, claim),
        describeLead(metric, claim, nameTeams(comparison, claim)),
      ),
      details: joinSentences(
        quoteLead(claim, { namesPlace: false }),
        describeLargerTeams(comparison, claim, teams),
      ),
      range: [claim.first.at, claim.first.at],
      focus: claim.first,
      claim,
    };

  // Otherwise it is the best team of any size, which may at least beat a weaker baseline.
  const focus = selectBest(teams);
  const lead = measureLead(metric, focus, strongest);
  const isAhead = lead.relation === 'ahead';
  const beaten = baselines
    .map((other) => measureLead(metric, focus, other))
    .find(({ relation }) => relation === 'ahead');
  return {
    answer: joinSentences(
      replyTo(metric, subject, lead),
      describeLead(metric, lead, isAhead ? nameTeams(comparison, lead) : 'The best team'),
    ),
    details: joinSentences(
      quoteLead(lead, { namesPlace: !isAhead }),
      beaten && !isAhead && describeLead(metric, beaten, 'It'),
    ),
    focus,
    claim: lead.relation === 'behind' ? measureLead(metric, strongest, focus) : beaten,
  };
}

/** The first result that is practically as good as the best on the selection seeds. */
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
