import { catalog } from '../../engine/catalog.ts';
import type { Entry } from '../../engine/contract/entry.ts';
import type { Module } from '../../engine/contract/module.ts';
import type { Param } from '../../engine/contract/params.ts';
import { isProgramFamily, PROGRAM_ID, sourceParam } from '../../engine/contract/program.ts';
import { several, single } from '../../engine/contract/scenario.ts';

type Schema = Record<string, unknown>;

/** The JSON Schema (draft 2020-12) of the input of `parseScenario`, generated from the catalog. */
export function scenarioSchema(): Schema {
  const families: Record<string, Schema> = {};
  for (const name of single) families[name] = { oneOf: moduleSchemas(name) };
  for (const name of several)
    families[name] = { type: 'array', maxItems: 10, items: { oneOf: moduleSchemas(name) } };
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: 'Murmuration scenario',
    description: 'A run is exactly this, with its seed, and a list of commands.',
    type: 'object',
    additionalProperties: false,
    required: ['version', 'seed', 'agents', 'topology', 'network', 'protocol', 'environment'],
    properties: {
      $schema: { type: 'string' },
      version: { const: 1 },
      title: { type: 'string', maxLength: 200 },
      seed: { type: 'integer', minimum: Number.MIN_SAFE_INTEGER, maximum: Number.MAX_SAFE_INTEGER },
      agents: { type: 'integer', minimum: 1, maximum: 1_000_000 },
      ...families,
    },
    $defs: { act: actSchema() },
  };
}

/** The `act` command of a saved file. A scenario itself has no commands. */
function actSchema(): Schema {
  const actions = Object.values(catalog)
    .flatMap((family) => [...family.values()].flatMap((entry) => (entry as Module).actions ?? []))
    .filter(({ apply }) => apply);
  return {
    title: 'Action of an agent',
    description: 'A command that carries an action declared by one of the scenario’s modules.',
    type: 'object',
    required: ['time', 'do', 'agent', 'action'],
    properties: {
      time: { type: 'number', minimum: 0 },
      do: { const: 'act' },
      agent: { type: 'integer', minimum: 0 },
    },
    oneOf: [...new Map(actions.map((action) => [action.id, action])).values()].map(
      ({ id, label, value }) => ({
        title: label,
        ...(value && { required: ['value'] }),
        properties: { action: { const: id }, value: value ? paramSchema(value) : false },
      }),
    ),
  };
}

function moduleSchemas(name: keyof typeof catalog): Schema[] {
  const schemas = [...catalog[name].values()].map(entrySchema);
  return isProgramFamily(name) ? [...schemas, programSchema()] : schemas;
}

function programSchema(): Schema {
  return {
    title: 'Your program',
    description: 'Every agent runs the source. Other fields set the parameters that it declares.',
    type: 'object',
    additionalProperties: { type: 'number' },
    required: ['id', 'source'],
    properties: { id: { const: PROGRAM_ID }, source: paramSchema(sourceParam) },
  };
}

function entrySchema({ id, label, summary, params }: Entry): Schema {
  const properties: Record<string, Schema> = { id: { const: id } };
  for (const [key, param] of Object.entries(params)) properties[key] = paramSchema(param);
  return {
    title: label,
    description: summary,
    type: 'object',
    additionalProperties: false,
    required: ['id'],
    properties,
  };
}

function paramSchema(param: Param): Schema {
  const annotations = { title: param.label, description: param.help, default: param.default };
  switch (param.kind) {
    case 'number':
      return {
        ...annotations,
        type: param.integer && !param.shareLabel ? 'integer' : 'number',
        minimum: param.min,
        maximum: param.max,
      };
    case 'choice': {
      const options = { enum: param.options.map((option) => option.value) };
      const named = { type: 'string', pattern: `^${param.namePrefix}` };
      return { ...annotations, ...(param.namePrefix ? { anyOf: [options, named] } : options) };
    }
    case 'toggle':
      return { ...annotations, type: 'boolean' };
    case 'text':
      return { ...annotations, type: 'string', maxLength: param.maxLength };
    case 'table': {
      const cell = { type: 'number', minimum: param.min, maximum: param.max };
      const row = { type: 'array', minItems: 1, maxItems: param.maxColumns, items: cell };
      return { ...annotations, type: 'array', minItems: 1, maxItems: param.maxRows, items: row };
    }
  }
}
