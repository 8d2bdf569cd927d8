/** Parameters and commands refer to agents by index. After an edit they must refer to the same agents, or be dropped. */
import type { RunSpec } from '../../../../content/documents/document.ts';
import { type Command, namesMessage } from '../../../../engine/contract/command.ts';
import type { Value } from '../../../../engine/contract/params.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import {
  type Catalog,
  isSameValue,
  modulesOf,
  type Parameter,
  parametersOf,
  withValue,
} from '../../store/parameters.ts';
import { type GraphChange, indexAfter, nearestAgent } from './drawnGraph.ts';

const AGENT_FIELDS = ['agent', 'from', 'to'] as const;

interface Renumbered {
  value: Value;
  /** Says what became of a reference to a removed agent. */
  notice?: string;
}

/**
 * Updates a parameter that holds one agent's index, a list of indices such as "0, 3", or a table with a column per
 * agent.
 */
function renumberValue({ param, value }: Parameter, { edit, before, after }: GraphChange): Renumbered {
  const exists = (agent: number): boolean => agent >= 0 && agent < before.agents.length;
  if (param.kind === 'number' && exists(Number(value))) {
    const index = indexAfter(edit, Number(value));
    if (index >= 0) return { value: index };
    const fallback = Math.min(0, param.default);
    const name = fallback < 0 ? 'no longer set' : `now ${after.agents[fallback].name}`;
    return { value: fallback, notice: `“${param.label}” is ${name}.` };
  }
  if (param.kind === 'text' && /^[\d\s,]*$/.test(String(value))) {
    const listed = (String(value).match(/\d+/g) ?? []).map(Number).filter(exists);
    const kept = listed.map((agent) => indexAfter(edit, agent)).filter((agent) => agent >= 0);
    if (isSameValue(listed, kept)) return { value };
    const rest = kept.length > 0 ? 'no longer lists it' : 'is now empty';
    return {
      value: kept.join(', '),
      notice: kept.length < listed.length ? `“${param.label}” ${rest}.` : undefined,
    };
  }
  if (param.kind === 'table' && typeof value === 'object' && edit.kind === 'remove') {
    // A short row repeats, so it is written out before a value is taken from it.
    const length = Math.min(before.agents.length, param.maxColumns);
    const expand = (row: readonly number[]) => Array.from({ length }, (_, agent) => row[agent % row.length]);
    return { value: value.map((row) => (row.length > 1 ? expand(row).toSpliced(edit.agent, 1) : row)) };
  }
  return { value };
}

function renumberScenario(catalog: Catalog, scenario: Scenario, change: GraphChange) {
  const notices: string[] = [];
  let result = scenario;
  for (const parameter of modulesOf(catalog, scenario).flatMap(parametersOf)) {
    if (!parameter.param.refersToAgents) continue;
    const { value, notice } = renumberValue(parameter, change);
    if (!isSameValue(value, parameter.value)) result = withValue(result, parameter.path, value);
    if (notice) notices.push(notice);
  }
  return { scenario: result, notices };
}

/** The command with its agents renumbered, or null if its agent, link or message may no longer exist. */
function renumberCommand(command: Command, { edit, before }: GraphChange): Command | null {
  if (edit.kind === 'rename') return command;
  if (command.path?.startsWith('topology.') || (edit.kind === 'clear' && command.do === 'heal')) return null;
  // A message is identified by its arrival time, which may differ on the new graph.
  if (namesMessage(command)) return null;
  const { from, to, groups } = command;
  if (edit.kind === 'unlink' && [from, to].includes(edit.from) && [from, to].includes(edit.to)) return null;
  const result = { ...command };
  for (const field of AGENT_FIELDS) {
    const agent = command[field];
    if (agent === undefined) continue;
    result[field] = indexAfter(edit, agent);
    if (result[field] < 0) return null;
  }
  if (!groups) return result;
  result.groups = groups.filter((_, agent) => indexAfter(edit, agent) >= 0);
  if (edit.kind === 'add') result.groups = [...groups, groups[edit.linkTo ?? nearestAgent(before, edit.at)]];
  return result.groups.length > 0 ? result : null;
}

/** A run whose references to agents follow an edit, and sentences about those that could not. */
export function renumberRun(
  catalog: Catalog,
  run: RunSpec,
  change: GraphChange,
): RunSpec & { notices: string[] } {
  const { scenario, notices } = renumberScenario(catalog, run.scenario, change);
  const commands = run.commands.flatMap((command) => renumberCommand(command, change) ?? []);
  const dropped = run.commands.length - commands.length;
  if (dropped === 1) notices.push('Deleted 1 action on the timeline that no longer applies.');
  if (dropped > 1) notices.push(`Deleted ${dropped} actions on the timeline that no longer apply.`);
  return { scenario, commands, notices };
}
