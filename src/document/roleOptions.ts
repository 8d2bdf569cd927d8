/** The options of a workflow's parameter `strongFor`, in terms of the user's own roles. */
import type { ChoiceParam } from '../engine/contract/params.ts';
import type { Choice } from '../engine/contract/scenario.ts';
import type { Workflow } from '../engine/contract/workflow.ts';
import {
  findSharedJob,
  listStrongRoles,
  ONLY_ROLE,
  roleGroups,
  type StrongFor,
} from '../engine/contract/workflowRates.ts';
import { workflowFactsOf } from './customWorkflow.ts';

type Options = ChoiceParam['options'];

/**
 * One option for each node that calls a model. A group of just that node lends its value, so that a run which has the
 * group is that role's row in Compare.
 */
function listRoles(workflow: Workflow, chosen: StrongFor): Options {
  const singles = [chosen, ...roleGroups]
    .filter((value) => value.startsWith(ONLY_ROLE) || roleGroups.some((group) => group === value))
    .map((value) => ({ value, roles: listStrongRoles(workflow, value) }))
    .filter(({ roles }) => roles.length === 1);
  return listStrongRoles(workflow, 'all').map((name) => ({
    value: singles.find(({ roles }) => roles[0] === name)?.value ?? ONLY_ROLE + name,
    label: name,
  }));
}

/** The table's choice, each role, none and all. Groups of several roles are further options. */
function listOptions(declared: Options, workflow: Workflow, chosen: StrongFor): Options {
  const pick = (...values: string[]): Options => declared.filter(({ value }) => values.includes(value));
  const count = (value: StrongFor): number => listStrongRoles(workflow, value).length;
  const groups = roleGroups.filter((group) => count(group) > 1 || (group === chosen && count(group) === 0));
  return [
    ...pick('marked').map((option) => ({ ...option, isFurther: count('marked') === 0 })),
    ...listRoles(workflow, chosen),
    ...pick('none', 'all'),
    ...pick(...groups).map((option) => ({ ...option, isFurther: true })),
    ...(findSharedJob(workflow) ? pick('alone') : []),
  ];
}

/** A module's parameters are asked for thousands of times after one change. */
const paramByEnvironment = new WeakMap<Choice, ChoiceParam>();

export function withRoleOptions(param: ChoiceParam, environment: Choice): ChoiceParam {
  const workflow = workflowFactsOf(environment)?.workflow;
  if (!workflow) return param;
  const chosen = (environment.strongFor ?? param.default) as StrongFor;
  const named = paramByEnvironment.get(environment) ?? {
    ...param,
    options: listOptions(param.options, workflow, chosen),
  };
  paramByEnvironment.set(environment, named);
  return named;
}
