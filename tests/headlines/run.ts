/**
 * `npm run headlines -- [example…] [--set path=value]… [--try] [--this-run]` prints the examples' headlines.
 * `--write` ships those of the defaults.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { applySettings } from '../../src/app/playground/store/presentation.ts';
import { reviseDocument } from '../../src/app/playground/store/revise.ts';
import { examples } from '../../src/content/examples/index.ts';
import type { Value } from '../../src/engine/contract/params.ts';
import { catalog } from '../helpers/demos.ts';
import { headlineOf, inputsOf, thisRunOf } from './headlines.ts';

const FILE = 'src/content/examples/headlines.json';

const { values: options, positionals: ids } = parseArgs({
  options: {
    set: { type: 'string', multiple: true, default: [] },
    try: { type: 'boolean' },
    'this-run': { type: 'boolean' },
    write: { type: 'boolean' },
  },
  allowPositionals: true,
});

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

function parseSetting(text: string): [string, Value] {
  const [, path, value] = /^([^=]+)=(.+)$/.exec(text) ?? refuse(`--set: "${text}"; expected path=value.`);
  if (value === 'true' || value === 'false') return [path, value === 'true'];
  return [path, Number.isNaN(Number(value)) ? value : Number(value)];
}

const unknown = ids.find((id) => !examples.some((example) => example.id === id));
if (unknown !== undefined)
  refuse(`example: "${unknown}"; expected one of ${examples.map(({ id }) => id).join(', ')}.`);
const set = Object.fromEntries(options.set.map(parseSetting));
const isChanged = options.set.length > 0 || options.try;
if (options.write && (isChanged || options['this-run']))
  refuse('--write ships the defaults, so it takes no other option.');

for (const example of examples.filter(({ id }) => ids.length === 0 || ids.includes(id))) {
  const start = performance.now();
  const { document: original, action = {} } = example;
  const scenario = applySettings(applySettings(original.scenario, options.try ? action : {}), { set });
  const document = isChanged ? reviseDocument(catalog, original, scenario, original.commands) : original;
  const headline = await (options['this-run'] ? thisRunOf(document) : headlineOf(document));
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  console.log(`${example.id} (${headline.seeds} seeds, ${seconds} s): ${headline.text}`);
  if (!options.write) continue;
  const stored = {
    ...JSON.parse(readFileSync(FILE, 'utf8')),
    [example.id]: { ...headline, inputs: inputsOf(example) },
  };
  const inOrder = Object.fromEntries(examples.map(({ id }) => [id, stored[id]]));
  writeFileSync(FILE, `${JSON.stringify(inOrder, null, 2)}\n`);
}
