import { statSync } from 'node:fs';
import type { Command } from 'commander';
import { openWorld } from '../../../engine/open.ts';
import { completeScenario } from '../../../engine/scenario/parse.ts';
import { parseJson } from '../../../input/json.ts';
import type { ImportOptions } from '../../../input/kinds.ts';
import { countOf, quote, summarizeReport } from '../../../input/report.ts';
import { normalizeScenario } from '../../../input/scenario.ts';
import { findOwnFormat } from '../../../document/links/ownFormats.ts';
import { loadLesson } from '../../../teaching/lessons/load.ts';
import { patched } from '../../../analysis/studies/patched.ts';
import type { ByPath } from '../../../analysis/studies/study.ts';
import { checkMemory } from '../../package/memory.ts';
import { type DataSource, isFileSource, loadSource, readTextFile } from '../../package/source.ts';
import { loadTable } from '../../package/table/read.ts';
import { looksLikeTable } from '../../package/table/reader.ts';
import { typedValues } from '../../package/typedValues.ts';
import { cutShortWarnings, Warnings } from '../../package/warnings.ts';
import { addImportOptions, setOption, splitImportOptions } from '../options.ts';
import { programErrorIn } from '../../../engine/contract/program.ts';
import { watch } from '../../package/sandbox.ts';

export function addValidate(program: Command): void {
  addImportOptions(program.command('validate'))
    .description('check scenarios, links, lessons, data files and results tables')
    .argument('<files...>', 'files, links or ids')
    .addOption(setOption())
    .action((files: string[], options: ImportOptions & { set?: ByPath }) => {
      for (const file of files)
        try {
          const [source, { set = {} }] = splitImportOptions(file, options);
          console.log(`${file}: ${validate(source, set).join('\n  ')}`);
        } catch (error) {
          const message = (error as Error).message.replaceAll('\n', '\n  ');
          console.error(message.startsWith(file) ? message : `${file}: ${message}`);
          process.exitCode = 1;
        }
    });
}

function validate(source: string | DataSource, set: ByPath): string[] {
  if (typeof source !== 'string') return validateScenario(source, set);
  if (source.endsWith('.jsonl') || looksLikeTable(source)) return validateTable(source);
  // A pipe can be read only once.
  const text = isFileSource(source) && statSync(source).isFile() ? readTextFile(source) : '';
  return findOwnFormat(text) === 'murmuration-lesson' ? validateLesson(text) : validateScenario(source, set);
}

function validateLesson(text: string): string[] {
  const { lesson, notices } = loadLesson(parseJson(text));
  return [
    `the lesson ${quote(lesson.title)} can be played, ${countOf(lesson.steps.length, 'steps')}`,
    ...notices,
  ];
}

function validateScenario(source: string | DataSource, set: ByPath): string[] {
  const { document, notices } = loadSource(source);
  const messages = new Warnings();
  messages.addAll(notices);
  // The main run and every pinned one are opened. The number of agents is reported for the main run.
  const [agents] = [document, ...document.pinned].map((spec) => {
    const { scenario, reports, warnings } = normalizeScenario(
      patched(spec.scenario, typedValues(spec.scenario, set)),
    );
    checkMemory(completeScenario(scenario));
    const world = watch(scenario, () => openWorld(scenario, spec.commands));
    const programError = programErrorIn(world.verdict);
    if (programError !== null) throw new RangeError(programError);
    messages.addAll([
      ...reports.map(({ report }) => summarizeReport(report)),
      ...warnings,
      ...world.warnings,
    ]);
    return world.n;
  });
  return [`can run, ${agents} ${agents === 1 ? 'agent' : 'agents'}`, ...messages.list];
}

function validateTable(path: string): string[] {
  const table = loadTable(path);
  if (!table) throw new RangeError('the file is empty or truncated; expected a results table');
  const { header, rows, defects, warnings } = table;
  if (defects.length > 0)
    throw new RangeError([...defects, 'Repeat the study command to repair the table.'].join('\n'));
  const shard = header.shard === undefined ? '' : `, shard ${header.shard}`;
  return [
    `${rows.length} runs of ${header.runs}${shard}, engine ${header.engine}`,
    ...warnings,
    ...cutShortWarnings(rows),
  ];
}
