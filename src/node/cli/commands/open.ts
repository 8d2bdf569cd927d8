import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Command } from 'commander';
import type { ImportOptions } from '../../../input/kinds.ts';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { encodeLink } from '../../../document/links/link.ts';
import { loadLink } from '../../../document/links/load.ts';
import { registeredFiles, registeredModulesIn } from '../../package/register.ts';
import { isFileSource, loadSource } from '../../package/source.ts';
import { serve } from '../../server/serve.mjs';
import { parseNumber } from '../arguments.ts';
import { watchInterrupt } from '../interrupt.ts';
import { addImportOptions, splitImportOptions } from '../options.ts';
import { printWarning } from '../text/messages.ts';

/** The built app, relative to the built command, in both a checkout and an installed package. */
const APP_FOLDER = '../../dist';

export function appFolder(): string {
  const folder = fileURLToPath(new URL(APP_FOLDER, import.meta.url));
  if (!existsSync(folder)) throw new RangeError('the web app is not built; run "npm run build" first');
  return folder;
}

export function addOpen(program: Command): void {
  addImportOptions(program.command('open'))
    .description('serve the web app locally and print its URL')
    .argument('[scenario]', 'a file, link, or the id of an example or question to show')
    .option('--port <n>', 'preferred port; a free one is used if it is taken', parseNumber, 4173)
    .action(openApp);
}

const PAGE_CANNOT_REGISTER =
  'the page cannot show modules from --register, which run only in Node.js. To see your own code there, write it as a program in the Code tab (Help: Write your own agent)';

function requireShowable(document: PlaygroundDocument): void {
  const [name] = [document, ...document.pinned].flatMap(({ scenario }) => registeredModulesIn(scenario));
  if (name !== undefined) throw new RangeError(`${name}: ${PAGE_CANNOT_REGISTER}`);
}

function fragmentFor(argument: string, options: ImportOptions): string {
  const [source] = splitImportOptions(argument, options);
  if (typeof source !== 'string' || isFileSource(source)) {
    const { document, notices } = loadSource(source);
    requireShowable(document);
    for (const notice of notices) printWarning(notice);
    return encodeLink(document);
  }
  const { document } = loadLink(source);
  requireShowable(document);
  return document.example === source ? `playground?example=${source}` : source.slice(source.indexOf('#') + 1);
}

async function openApp(
  source: string | undefined,
  { port, ...options }: ImportOptions & { port: number },
): Promise<void> {
  const hash = source === undefined ? '' : `#${fragmentFor(source, options)}`;
  if (registeredFiles().length > 0) printWarning(`${PAGE_CANNOT_REGISTER}.`);
  const { address, close } = await serve({ folder: appFolder(), port });
  console.log(`${address}${hash}\nPress Ctrl+C to stop.`);
  watchInterrupt().signal.addEventListener('abort', () => void close());
}
