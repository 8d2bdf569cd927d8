/**
 * A stored label may state a setting that its run shares with the others, as "Ring, 12 agents" does. Only its words can
 * tell, so they are read here, once, and the label goes when such a setting changes.
 */
import type { PinnedRun, PlaygroundDocument } from '../../../content/schema/document.ts';
import { designOf, runsOf } from '../../designs.ts';
import { findLabelledExample, listContrasted } from '../../givenLabels.ts';
import { nameSettingAt } from '../../ownSettings.ts';
import { type Catalog, modulesOf, parametersOf } from '../../parameters.ts';
import { formatParamValue } from '../../quantity.ts';

const wordsOf = (text: string): string[] =>
  text
    .toLowerCase()
    .replace(/(?<=\d),(?=\d{3})/g, '')
    .match(/\d+(?:\.\d+)?|\p{L}+/gu) ?? [];

/** The other name that an option has in brackets, as in "None (independent)". */
const aliasOf = (option: string): string[] => /\((\p{L}[^)]*)\)$/u.exec(option)?.slice(1) ?? [];

/**
 * The size if the label has its number, a module if it has its name, and a parameter if it has its key and value, or its
 * option's other name.
 */
function listQuoted(catalog: Catalog, { label = '', scenario }: PinnedRun): string[] {
  const words = wordsOf(label);
  const has = (text: string): boolean => wordsOf(text).every((word) => words.includes(word));
  const paths = modulesOf(catalog, scenario).flatMap((module) => [
    ...(has(module.choice.id) || has(module.description.label) ? [module.path] : []),
    ...parametersOf(module)
      .filter(({ path, param, value }) => {
        const shown = formatParamValue(param, value);
        const phrases = [param.label, path.slice(module.path.length)].map((name) => `${name} ${shown}`);
        return [...phrases, ...(param.kind === 'choice' ? aliasOf(shown) : [])].some(has);
      })
      .map(({ path }) => path),
  ]);
  return [
    ...(has(String(scenario.agents)) ? ['agents'] : []),
    ...paths.map((path) => nameSettingAt(scenario, path)),
  ];
}

export function withQuotedSettings(
  document: PlaygroundDocument,
  describeModules: () => Catalog,
): PlaygroundDocument {
  const runs = runsOf(document);
  const isStored = (run: PinnedRun): boolean => run.label !== undefined && !designOf(document, run);
  const isLoneExample = runs.length === 1 && findLabelledExample(document) !== undefined;
  if (isLoneExample || !runs.some(isStored)) return document;
  const catalog = describeModules();
  function withQuoted<Run extends PinnedRun>(run: Run): Run {
    const owned = (run.linked || run === runs[0] ? runs : [run]).flatMap((one) => listContrasted(one, run));
    const quoted = isStored(run) ? listQuoted(catalog, run).filter((path) => !owned.includes(path)) : [];
    return quoted.length > 0 ? { ...run, quoted } : run;
  }
  return { ...withQuoted(document), pinned: document.pinned.map(withQuoted) };
}
