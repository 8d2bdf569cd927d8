/** Arguments and options that several commands share. */
import { Argument, type Command, InvalidArgumentError, Option } from 'commander';
import { splitColumnNames } from '../../input/delimited.ts';
import { DATA_KINDS, type ImportOptions } from '../../input/kinds.ts';
import type { DataSource } from '../package/source.ts';
import { parseAssignment, parseNumber } from './arguments.ts';

export const scenarioArgument = (): Argument =>
  new Argument('<scenario>', 'a scenario file, data file, link, or the id of an example or question');

export const setOption = (): Option =>
  new Option(
    '--set <path=value>',
    'override a parameter; @FILE reads the value from a file (repeatable)',
  ).argParser(parseAssignment);

/** A node's name may contain commas and equals signs, so a choice ends only at a kind. */
function parseNodeKinds(text: string, previous: ImportOptions['nodes']): ImportOptions['nodes'] {
  const choices = text.split(/(?<==(?:model|tool|none|keep)),/).map((choice): [string, string] => {
    const at = choice.lastIndexOf('=');
    if (at < 1) throw new InvalidArgumentError('Expected a form such as "*=model,Search=tool".');
    return [choice.slice(0, at).trim(), choice.slice(at + 1).trim()];
  });
  return { ...previous, ...Object.fromEntries(choices) };
}

/** Adds the options that correct how a data file is read. */
export const addImportOptions = (command: Command): Command =>
  command
    .addOption(new Option('--kind <kind>', 'what a data file holds (default: inferred)').choices(DATA_KINDS))
    .option('--target <column>', 'the column of a dataset to predict, by name or position')
    .option(
      '--columns <names>',
      'the features of a dataset, or the two endpoints of an edge list',
      splitColumnNames,
    )
    .option(
      '--nodes <name=kind>',
      "what a flowchart's nodes do: model, tool, none or keep; * is the rest",
      parseNodeKinds,
    );

/** Attaches the import options, if there are any, to the scenario argument. Returns the other options. */
export function splitImportOptions<Options extends ImportOptions>(
  file: string,
  { kind, target, columns, nodes, ...others }: Options,
): [source: string | DataSource, others: Omit<Options, keyof ImportOptions>] {
  return [
    (kind ?? target ?? columns ?? nodes) === undefined ? file : { file, kind, target, columns, nodes },
    others,
  ];
}

export const secondsOption = (): Option =>
  new Option(
    '--seconds <n>',
    'simulated duration of a run (default: until it finishes, at most 3600)',
  ).argParser(parseNumber);

export const maxEventsOption = (): Option =>
  new Option('--max-events <n>', 'work limit per run (default: scales with agents and duration)').argParser(
    parseNumber,
  );

export const threadsOption = (): Option =>
  new Option('--threads <n>', 'worker threads (default: one per core)').argParser(parseNumber);
