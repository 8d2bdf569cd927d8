import { explainFailure, type Failure } from '../../../../content/advisor/failure.ts';
import { findRival, isTeam } from '../../../../content/advisor/headToHead.ts';
import { advisorQuestion } from '../../../../content/advisor/question.ts';
import {
  type Candidate,
  fails,
  listCandidates,
  paretoFront,
  recommend,
  type Recommendation,
} from '../../../../content/advisor/recommend.ts';
import type { Sample } from '../../../../analysis/studies/sweep/sweep.ts';
import type { AdvisorInputs } from '../../../../content/questions/advisor/inputs.ts';

/** What the advisor's page shows for a task. A candidate is one design at one team size, with its simulated results. */
export interface Advice {
  all: Candidate[];
  /** Pareto-optimal among the designs that do not fail. */
  front: Candidate[];
  recommendation?: Recommendation<Candidate>;
  /** Set if every design fails. */
  failure?: Failure;
}

/**
 * The highest of many noisy success rates is inflated, and can rule out a single agent that the chosen team does not
 * beat. A team must therefore also win against the best single agent alone.
 */
function preferSingleAgent(
  chosen: Advice['recommendation'],
  all: readonly Candidate[],
): Advice['recommendation'] {
  const single = chosen && isTeam(chosen.design) && findRival(all, chosen.design);
  if (!single || fails(single)) return chosen;
  const runoff = recommend([chosen.design, single]);
  return runoff?.design === single ? runoff : chosen;
}

/** Ranks the candidates. There is no recommendation or failure until `isFinal` says that all runs have finished. */
export function advise(inputs: AdvisorInputs, samples: readonly Sample[], isFinal: boolean): Advice {
  const all = listCandidates(advisorQuestion(inputs), samples, inputs);
  const front = paretoFront(all.filter((design) => !fails(design)));
  if (!isFinal) return { all, front };
  if (front.length === 0) return { all, front, failure: explainFailure(inputs, all[0]) };
  return { all, front, recommendation: preferSingleAgent(recommend(front), all) };
}
