import { listChoiceValues } from '../../engine/contract/values.ts';
import { catalog, sections } from '../../engine/catalog.ts';
import type { Entry } from '../../engine/contract/entry.ts';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import type { Param, Value } from '../../engine/contract/params.ts';
import type { Family } from './define.ts';

/** A catalog module as plain data. */
export interface Description extends Pick<Entry, 'id' | 'label' | 'summary' | 'source'> {
  family: Family;
  /** Its parameters, with scenario paths such as "protocol.fanout". */
  params: { path: string; label: string; help: string; default: Value; expected: string }[];
  /** Its metrics, by full name. */
  measures: { name: string; label: string; unit: string; help: string }[];
}

/** Lists all modules, one family, or one module ("protocol", "gossip"). Throws a RangeError for an unknown name. */
export function describe(family?: string, id?: string): Description[] {
  const families = sections.map((section) => section.family);
  if (family !== undefined && !families.includes(family as Family)) {
    const modules = families.filter((one) => catalog[one].has(family)).map((one) => `${one}.${family}`);
    const hint = modules.length > 0 ? `. Did you mean ${modules.join(' or ')}?` : '';
    throw new RangeError(`${family}: unknown module family; expected one of ${families.join(', ')}${hint}`);
  }
  const found = families
    .filter((one) => family === undefined || one === family)
    .flatMap((one) => [...catalog[one].values()].map((entry) => describeEntry(one, entry)));
  if (id === undefined) return found;
  const matches = found.filter((one) => one.id === id);
  if (matches.length > 0) return matches;
  throw new RangeError(`${family}.id: "${id}"; expected one of ${found.map((one) => one.id).join(', ')}`);
}

function describeEntry(family: Family, entry: Entry): Description {
  const path = family === 'faults' || family === 'remedies' ? `${family}.0` : family;
  const { id, label, summary, source, params } = entry;
  const metrics = (entry as { metrics?: readonly MetricInfo[] }).metrics ?? [];
  return {
    family,
    id,
    label,
    summary,
    source,
    params: Object.entries(params).map(([key, param]) => ({
      path: `${path}.${key}`,
      label: param.label,
      help: param.help,
      default: param.default,
      expected: describeAllowedValues(param),
    })),
    measures: metrics.map((metric) => ({
      name: `${path}.${metric.id}`,
      label: metric.label,
      unit: metric.unit,
      help: metric.help,
    })),
  };
}

function describeAllowedValues(param: Param): string {
  switch (param.kind) {
    case 'number':
      return `${param.integer ? 'a whole number' : 'a number'} from ${param.min} to ${param.max}${param.unit ? ` ${param.unit}` : ''}`;
    case 'choice':
      return listChoiceValues(param).join(', ');
    case 'toggle':
      return 'true or false';
    case 'text':
      return `text of at most ${param.maxLength} characters`;
    case 'table':
      return `a table of numbers from ${param.min} to ${param.max}`;
  }
}
