import { explainFailure, type Failure } from './failure.ts';
import { findRival, isTeam } from './headToHead.ts';
import { advisorQuestion } from './question.ts';
import {
  type Candidate,
  fails,
  listCandidates,
  measureCandidates,
  paretoFront,
  recommend,
} from './recommend.ts';
import type { Sample } from '../../analysis/studies/sweep/sweep.ts';
import type { AdvisorInputs } from '../questions/advisor/inputs.ts';

/** What the advisor's page shows for a task. A candidate is one design at one team size, with its simulated results. */
export interface Advice {
  all: Candidate[];
  recommendation?: Candidate;
  /** The best design of the other kind, team or single agent. */
  rival?: Candidate;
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
  const recommendation = preferSingleAgent(recommend(front), all);
  return { all, recommendation, rival: recommendation && findRival(all, recommendation) };
}

/** The designs whose results are shown. */
export const listChosen = ({ recommendation, rival }: Advice): Candidate[] =>
  [recommendation, rival].filter((design) => design !== undefined);

/** The same choice, with the results of other runs of the chosen designs. */
export function withFreshResults(advice: Advice, inputs: AdvisorInputs, samples: readonly Sample[]): Advice {
  const fresh = measureCandidates(advisorQuestion(inputs), samples, inputs);
  const [recommendation, rival] = listChosen(advice).map(({ design }) =>
    fresh.find((other) => other.design === design),
  );
  return { ...advice, recommendation, rival };
}
