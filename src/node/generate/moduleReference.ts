import { catalog } from '../../engine/catalog.ts';
import type { CompareNote, Weakness } from '../../engine/contract/comparing.ts';
import type { FamilyDescription } from '../../engine/contract/description.ts';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import type { Param } from '../../engine/contract/params.ts';
import { describe } from '../../engine/describe.ts';
import { metrics as commonMetrics } from '../../engine/modules/metrics/index.ts';
import { moduleExceptions } from './moduleExceptions.ts';

const INTRODUCTION = `# Module reference

Every module with its parameters and metrics. This page is generated from the catalog by \`npm run generate\`.

Scenario files and the command line use ids, prefixed by the family: \`protocol.fanout\`, \`faults.0.many\`,
\`environment.spread\`. Values are given as a file holds them, so a parameter that the page shows as 20% is 0.2.
A live parameter can change during a run. A role, a knob and a note [keep Compare fair](library.md#rank-fairly-in-compare).

A weakness is a reason that Compare may give for a loss, once it has tested it. For example, it blames Gossip's wait
for the next round only if much shorter rounds close half of the gap.`;

const parameterColumns = ['Parameter', 'Default', 'Values', 'Description'];
const metricColumns = ['Metric', 'Unit', 'Description'];

const code = (value: unknown): string => `\`${value}\``;
const tableRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
const table = (columns: string[], rows: string[][]): string =>
  [columns, columns.map(() => '---'), ...rows].map(tableRow).join('\n');

function defaultAndValues(param: Param): [string, string] {
  switch (param.kind) {
    case 'number':
      return [String(param.default), `${param.min} to ${param.max} ${param.unit ?? ''}`.trim()];
    case 'choice':
      return [
        code(param.default),
        param.options
          .map(({ value, label }) => `${code(value)} ${label}`)
          .concat(param.namePrefix ? code(`${param.namePrefix}NAME`) : [])
          .join(', '),
      ];
    case 'toggle':
      return [code(param.default), '`true`, `false`'];
    case 'table':
      return [code(JSON.stringify(param.default)), `Up to ${param.maxRows} × ${param.maxColumns} numbers`];
    case 'text':
      return [
        param.default.includes('\n') ? 'A sample' : code(`"${param.default}"`),
        `Up to ${param.maxLength} characters`,
      ];
  }
}

const describeNote = ({ text, isUnranked }: CompareNote): string =>
  `Compare may ${isUnranked ? 'leave a row unranked' : 'remark'}: “${text}”.`;

const describeWeakness = ({ clause, test }: Weakness): string =>
  `Weakness: ${clause}. Tested with ${code(test.path)} ${test.value === undefined ? 'off' : `= ${test.value}`}.`;

/** What a parameter declares for Compare, as sentences. */
function describeForCompare(param: Param): string[] {
  const { role, escape, compareNotes = [] } = param;
  const knob = param.kind === 'number' ? param.knob : undefined;
  const tuned = knob?.of ? ` for ${code(knob.of.key)} ${knob.of.is.map(code).join(', ')}` : '';
  return [
    ...(role ? [`Role: ${role}.`] : []),
    ...(knob ? [`Knob${tuned}: ${knob.values.join(', ')}.`] : []),
    ...(escape ? [`In Compare, a module without it is unranked: “${escape}”.`] : []),
    ...compareNotes.map(describeNote),
  ];
}

const parameterRow = ([key, param]: [string, Param]): string[] => [
  code(key),
  ...defaultAndValues(param),
  [`**${param.label}**${param.live ? ' (live)' : ''}.`, param.help, ...describeForCompare(param)].join(' '),
];

/** A field that every item of a list has is listed once. */
function parameterRows(params: Readonly<Record<string, Param>>): string[][] {
  const entries = Object.entries(params);
  const count = Math.max(...entries.map(([, { item }]) => item?.number ?? 0));
  return entries.flatMap(([key, param]) => {
    const { item } = param;
    if (!item) return [parameterRow([key, param])];
    if (item.number > 1) return [];
    const lastKey = `${key.slice(0, -1)}${count}`;
    const label = item.label[0].toUpperCase() + item.label.slice(1);
    const [preset] = defaultAndValues(param);
    const [, lastPreset, ...rest] = parameterRow([lastKey, { ...params[lastKey], label }]);
    const presets = preset === lastPreset ? preset : `${preset} to ${lastPreset}`;
    return [[`${code(key)} to ${code(lastKey)}`, presets, ...rest]];
  });
}

const metricRow = ({ id, label, unit, help }: MetricInfo): string[] => [
  code(id),
  unit,
  `**${label}**. ${help}`,
];

/** A table of the rows that are new, and references for those that an earlier module has listed. */
function listOnce(
  module: string,
  columns: string[],
  rows: string[][],
  listedBy: Map<string, string>,
): string[] {
  const own: string[][] = [];
  const shared = new Map<string, string[]>();
  for (const row of rows) {
    const earlier = listedBy.get(row.join());
    if (earlier) shared.getOrInsert(earlier, []).push(row[0]);
    else {
      listedBy.set(row.join(), module);
      own.push(row);
    }
  }
  const references = [...shared].map(
    ([earlier, ids]) => `${columns[0]}s as in *${earlier}*: ${ids.join(', ')}.`,
  );
  return own.length > 0 ? [table(columns, own), ...references] : references;
}

function familyBlocks({ family, label, help, parts }: FamilyDescription): string[] {
  const listedBy = new Map<string, string>();
  const modules = parts.flatMap((module) => [
    `### ${module.label}`,
    `${code(module.id)}: ${module.summary}`,
    ...moduleExceptions
      .filter((exception) => exception.modules.includes(`${family}.${module.id}`))
      .map(({ text }) => text),
    ...(module.profile?.compareNotes ?? []).map(describeNote),
    ...(module.profile?.weaknesses ?? []).map(describeWeakness),
    `Source: ${catalog[family].get(module.id)?.source}`,
    ...listOnce(module.label, parameterColumns, parameterRows(module.params), listedBy),
    ...listOnce(module.label, metricColumns, module.metrics.map(metricRow), listedBy),
  ]);
  return [`## ${label}`, `${help} Scenario key: ${code(family)}.`, ...modules];
}

/** The text of `public/docs/modules.md`. */
export function moduleReference(): string {
  const families = describe();
  const blocks = [
    INTRODUCTION,
    families.map(({ label }) => `[${label}](#${label.toLowerCase().replaceAll(' ', '-')})`).join(' · '),
    ...families.flatMap(familyBlocks),
    '## Metrics of every scenario',
    'These ids take the prefix `world.`.',
    table(metricColumns, commonMetrics.map(metricRow)),
  ];
  return `${blocks.join('\n\n')}\n`;
}
