import { explainFailure, type Failure } from '../../../../content/advisor/failure.ts';
import { findRival, isTeam } from '../../../../content/advisor/headToHead.ts';
import { advisorQuestion } from '../../../../content/advisor/question.ts';
import {
  type Candidate,
  fails,
  listCandidates,
  paretoFront,
  recommend,
} from '../../../../content/advisor/recommend.ts';
import type { Sample } from '../../../../analysis/studies/sweep/sweep.ts';
import type { AdvisorInputs } from '../../../../content/questions/advisor/inputs.ts';

/** What the advisor's page shows for a task. A candidate is one design at one team size, with its simulated results. */
export interface Advice {
  all: Candidate[];
  recommendation?: Candidate;
  /** Set if every design fails. */
  failure?: Failure;
}

/**
 * The highest of many noisy success rates is inflated, and can rule out a single agent that the chosen team does not
 * beat. A team must therefore also win against the best single agent alone.
 */
function preferSingleAgent(chosen: Candidate | undefined, all: readonly Candidate[]): Candidate | undefined {
  const single = chosen && isTeam(chosen) && findRival(all, chosen);
  if (!single || fails(single)) return chosen;
  return recommend([chosen, single]) === single ? single : chosen;
}

/** Ranks the candidates. There is no recommendation or failure until `isFinal` says that all runs have finished. */
export function advise(inputs: AdvisorInputs, samples: readonly Sample[], isFinal: boolean): Advice {
  const all = listCandidates(advisorQuestion(inputs), samples, inputs);
  const front = paretoFront(all.filter((design) => !fails(design)));
  if (!isFinal) return { all };
  if (front.length === 0) return { all, failure: explainFailure(inputs, all[0]) };
  return { all, recommendation: preferSingleAgent(recommend(front), all) };
}
