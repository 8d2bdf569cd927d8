/**
 * `npm run generate -- headlines [example…] [--set path=value]… [--try] [--this-run]` prints the examples' headlines.
 * `--write` ships those of the defaults.
 */
import { parseArgs } from 'node:util';
import { formatCount } from '../../../document/format.ts';
import { applySettings } from '../../../document/presentation.ts';
import { reviseDocument } from '../../../document/revise.ts';
import { examples } from '../../../content/examples/index.ts';
import type { Value } from '../../../engine/contract/params.ts';
import { errorText } from '../../../engine/contract/values.ts';
import { catalog } from '../demos.ts';
import { headlineOf, thisRunOf, writeHeadline } from '../headlines.ts';
import { selectById } from '../select.ts';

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

const set = Object.fromEntries(options.set.map(parseSetting));
const isChanged = options.set.length > 0 || options.try;
if (options.write && (isChanged || options['this-run']))
  refuse('--write ships the defaults, so it takes no other option.');

for (const example of selectById('example', examples, ids)) {
  const start = performance.now();
  const { document: original, action = {} } = example;
  const scenario = applySettings(applySettings(original.scenario, options.try ? action : {}), { set });
  const document = isChanged ? reviseDocument(catalog, original, scenario, original.commands) : original;
  const headline = await (options['this-run'] ? thisRunOf(document) : headlineOf(document)).catch((error) =>
    refuse(`${example.id}: ${errorText(error)}`),
  );
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  console.log(`${example.id} (${formatCount(headline.seeds, 'seed')}, ${seconds} s): ${headline.text}`);
  if (options.write) writeHeadline(example, headline);
}
