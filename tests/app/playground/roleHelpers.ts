import { expect } from 'vitest';
import { listNodeChoices } from '../../../src/app/playground/editors/roles/store/nodeChoices.ts';
import { listNodeFields } from '../../../src/app/playground/editors/roles/store/nodeEdits.ts';
import type { Workflow } from '../../../src/engine/contract/workflow.ts';

export const defaults = { failureRate: 0.1, price: { input: 1, output: 4 } };

export function fieldOf(workflow: Workflow, name: string, label: string) {
  const field = listNodeFields(workflow, name, defaults).find((one) => one.label === label);
  if (!field) throw new Error(`${name} has no field "${label}"`);
  return field;
}

export function choiceOf(workflow: Workflow, name: string, label: string) {
  const choice = listNodeChoices(workflow, name).find((one) => one.label === label);
  if (!choice) throw new Error(`${name} has no choice "${label}"`);
  return { ...choice, chosen: choice.options.filter(({ isChosen }) => isChosen).map((one) => one.label) };
}

/** Also checks that the option then shows as chosen, unless the choice is one that goes. */
export function choose(
  workflow: Workflow,
  name: string,
  label: string,
  option: string,
  stays = true,
): Workflow {
  const chosen = choiceOf(workflow, name, label).options.find((one) => one.label === option);
  if (!chosen) throw new Error(`"${label}" has no option "${option}"`);
  const edited: Workflow = JSON.parse(JSON.stringify(chosen.choose()));
  if (stays) expect(choiceOf(edited, name, label).chosen).toEqual([option]);
  return edited;
}
