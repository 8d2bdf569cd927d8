/** Says why a reinforcement learner can do no better than random play in an environment that it otherwise fits. */
import type { Entry } from '../../../contract/entry.ts';
import type { Choice, Scenario } from '../../../contract/scenario.ts';

/** In the corridor, a larger step can make REINFORCE's policy almost deterministic after one long episode. */
const MAX_CORRIDOR_STEP = 0.01;

const hasFreeSteps = ({ id, board, step }: Choice): boolean =>
  id === 'grid-world' && (board === 'own' ? step === 0 : board === 'maze');

export function pairingWarnings(
  { label, profile }: Pick<Entry, 'label' | 'profile'>,
  { environment, learner }: Scenario,
): string[] {
  if (!learner) return [];
  const warnings: string[] = [];
  if (environment.id === 'corridor') {
    if (learner.id !== 'reinforce')
      warnings.push(
        `${label} relies on values of states, but the corridor’s cells all look alike, so it can do worse than random play. REINFORCE learns the mixed policy that is needed.`,
      );
    else if (Number(learner.actorStep) > MAX_CORRIDOR_STEP)
      warnings.push(
        `learner.actorStep: above ${MAX_CORRIDOR_STEP}, one long episode can lock the policy into one action, which never leaves the corridor.`,
      );
  } else if (Math.abs(Number(learner.lean)) >= 1)
    warnings.push(
      'learner.lean: with this initial bias some actions are rarely tried, so agents can do worse than random play. Set it to 0.',
    );
  if (
    hasFreeSteps(environment) &&
    learner.gamma === 1 &&
    learner.exploration === 'epsilon' &&
    learner.epsilon === 0
  )
    warnings.push(
      'learner.epsilon: without a discount or a cost per step, a loop is worth as much as a route, and at ε = 0 an agent never leaves it.',
    );
  if (environment.id === 'soccer' && profile?.problem === 'teamGame')
    warnings.push(`${label} learns from a pair’s mean reward, which is always 0 in this zero-sum game.`);
  return warnings;
}
