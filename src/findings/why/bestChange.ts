/** For a design that is built from rows: the single change that improves it most without raising its cost. */
import { withValue } from '../../document/parameters.ts';
import { isSwitchedOn, switchValue } from '../../document/switches.ts';
import { isBetter } from '../judge.ts';
import { rankRemedies, type Remedy } from './remedies.ts';
import { isComplete, type Trial, type TrialRunner, type TrialSetup } from './trials.ts';
import { listRowChanges, type SingleChange } from './rowChanges.ts';

/** A remedy is worth switching on only against its obstacle. */
function listRemedyChanges({ catalog, controls, present }: TrialSetup): SingleChange[] {
  return (controls.display?.obstacles ?? []).flatMap(({ remedy, ...obstacle }) => {
    if (!remedy) return [];
    const isOn = isSwitchedOn(catalog, present, remedy);
    if (!isOn && !isSwitchedOn(catalog, present, obstacle)) return [];
    const scenario = withValue(present, remedy.path, switchValue(remedy, !isOn));
    return { label: remedy.label, scenario, action: isOn ? 'switch off' : 'switch on' };
  });
}

/** Undefined unless a change clearly leads. Every change is run on the curve's seeds, so the curve bears it out. */
export async function findBestChange(
  runner: TrialRunner,
  setup: TrialSetup,
): Promise<(SingleChange & Remedy) | undefined> {
  const { present, rules, cost } = setup;
  const changes = [...listRowChanges(setup).flat(), ...listRemedyChanges(setup)];
  const scenarios = [present, ...changes.map(({ scenario }) => scenario)];
  const [now, ...trials] = await Promise.all(scenarios.map((scenario) => setup.run(runner, scenario)));
  if (!now || !isComplete(now) || rules.isNeutral) return undefined;
  const resultOf = (trial: Trial) => ({ ...trial, outcomes: trial.outcomes.map(Number) });
  const costsMore = ({ means }: Trial): boolean => cost !== undefined && means[cost.id] > now.means[cost.id];
  const helpful = changes.flatMap((change, i) => {
    const trial = trials[i];
    const helps =
      trial && isComplete(trial) && !costsMore(trial) && isBetter(resultOf(trial), resultOf(now), rules);
    return helps ? [{ ...change, trial }] : [];
  });
  const best = rankRemedies(helpful, rules).at(0);
  return helpful.find((change) => change === best);
}
