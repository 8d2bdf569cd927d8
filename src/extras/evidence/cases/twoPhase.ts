/**
 * Runs the cases of cases.json on two-phase commit. A case is a reference figure, with its experiment described in
 * the source's own terms.
 */
import { reachableStates } from '../theory/twoPhaseModel.ts';
import { numberIn } from '../summary.ts';
import type { Translator } from '../types.ts';

/** Counts the reachable and the inconsistent states of the TwoPhase.tla model. */
export const twoPhaseCases: Translator = ({ scenario: fields, metric }) => {
  const model = String(fields.model ?? '');
  if (!model.includes('TwoPhase') || !metric.includes('reachable states')) return null;
  // The number of resource managers is the first number after the first comma.
  const managers = numberIn(model.replace(/^.*?,/, ''));
  const { states, inconsistent } = reachableStates(managers);
  return { value: [states, inconsistent], reps: 1, reading: 'every state visited breadth first' };
};
