/** Opens one synthetic OTLP trace of 10,000 and of 100,000 spans, in Node and in the built page, and groups 1,000 traces. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { peakMegabytes } from '../../peakMemory.mjs';

const AGENTS = 50;
const SPANS_PER_RUN = 20;

/** Span 0 is a coordinator. Its workers alternate model and tool calls. @param {number} index @param {number} count */
function createSpan(index, count) {
  const run = Math.floor(index / SPANS_PER_RUN);
  const step = index % SPANS_PER_RUN;
  const text = `Item ${index}. ${'The agent reads a "source" and takes notes. '.repeat(5)}`;
  const kinds = [
    {
      'operation.name': 'invoke_agent',
      'agent.name': index === 0 ? 'Coordinator' : `Worker ${run % AGENTS}`,
    },
    {
      'operation.name': 'execute_tool',
      'tool.name': 'search',
      'tool.call.arguments': JSON.stringify({ query: text }),
      'tool.call.result': text,
    },
    {
      'operation.name': 'chat',
      'request.model': 'model',
      'usage.input_tokens': 1000 + step,
      'usage.output_tokens': 100,
      'input.messages': text,
      'output.messages': text,
    },
  ];
  const attributes = kinds[step && 1 + (step % 2)];
  const id = (/** @type {number} */ span) => (span + 1).toString(16).padStart(16, '0');
  const runSeconds = SPANS_PER_RUN + (index === 0 ? count / SPANS_PER_RUN : 0);
  return {
    traceId: id(0).repeat(2),
    spanId: id(index),
    parentSpanId: index === 0 ? '' : id(step === 0 ? 0 : index - step),
    name: attributes['operation.name'],
    startTimeUnixNano: `${1.8e9 + run + step}000000000`,
    endTimeUnixNano: `${1.8e9 + run + step + (step === 0 ? runSeconds : 1)}000000000`,
    attributes: Object.entries(attributes).map(([key, value]) => ({
      key: `gen_ai.${key}`,
      value: typeof value === 'number' ? { intValue: value } : { stringValue: value },
    })),
  };
}

/** @param {string} folder @param {number} count */
function writeTrace(folder, count) {
  const path = join(folder, `${count}.json`);
  const spans = Array.from({ length: count }, (_, index) => createSpan(index, count)).toReversed();
  writeFileSync(path, JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans }] }] }));
  return path;
}

/** Times the library from the file, or else JSON.parse alone. @param {string} path @param {string} [library] */
async function measure(path, library) {
  const api = library && (await import(library));
  const text = api ? '' : readFileSync(path, 'utf8');
  const started = performance.now();
  if (api) api.summarizeTraces(await api.readTraces(path));
  else JSON.parse(text);
  console.log(JSON.stringify({ ms: performance.now() - started, megabytes: peakMegabytes() }));
}

/** Times the summary of 1,000 parsed traces of 100 spans in two groups, paired by task. @param {string} library */
async function measureGrouping(library) {
  const api = await import(library);
  const files = Array.from({ length: 1000 }, (_, run) => {
    const spans = Array.from({ length: 100 }, (_, index) => ({
      ...createSpan(index, 100),
      traceId: `run ${run}`,
    }));
    spans[0].attributes.push({ key: 'score', value: { intValue: Number(run % 3 > 0) } });
    return {
      name: `${run % 2}/${run >> 1}.json`,
      content: JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans }] }] }),
    };
  });
  const traces = api.parseTraces(files);
  const started = performance.now();
  api.summarizeTraces(traces, {}, { groupBy: 'folder' });
  console.log(
    `| 1,000 traces of 100 spans, grouped and summarized after parsing | ${Math.round(performance.now() - started)} ms | ≤ 1,000 ms |`,
  );
}

/** @param {string[]} options @returns {{ ms: number, megabytes: number }} */
const measureInNewProcess = (...options) =>
  JSON.parse(
    execFileSync(process.execPath, [fileURLToPath(import.meta.url), '--measure', ...options], {
      encoding: 'utf8',
    }),
  );

/** Runs in the page: scrolls or zooms on every frame and returns frames per second. @param {Element} element */
async function frameRate(element) {
  const frames = 120;
  const started = performance.now();
  for (let frame = 0; frame < frames; frame++) {
    if (element instanceof HTMLCanvasElement)
      element.dispatchEvent(new WheelEvent('wheel', { deltaY: -25, clientX: 500, cancelable: true }));
    else element.scrollTop += 5;
    await new Promise(requestAnimationFrame);
  }
  return Math.round((1000 * frames) / (performance.now() - started));
}

/** @param {number} ms @param {number} bare */
const ratio = (ms, bare) =>
  `${(ms / bare).toFixed(1)}× JSON.parse (${Math.round(ms)} ms against ${Math.round(bare)} ms)`;

/** @param {string} path */
async function measurePage(path) {
  const { chromium } = await import('playwright');
  const { chromiumFlags, chromiumOrInstall } = await import('../../../../src/node/tools/chromium.mjs');
  const { serve } = await import('../../../../src/node/server/serve.mjs');
  const server = await serve({ folder: fileURLToPath(new URL('../../../../dist', import.meta.url)) });
  const browser = await chromium.launch({ executablePath: chromiumOrInstall(), args: chromiumFlags });
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
    await page.goto(`${server.address}#traces`);
    // The page opens with a sample, whose timeline must not be mistaken for that of the file.
    const sample = await page.getByRole('img', { name: /^Timeline of/ }).getAttribute('aria-label');
    await page.getByLabel('Trace files').setInputFiles(path);
    const started = performance.now();
    await page.waitForFunction((before) => {
      const timeline = document.querySelector('canvas[aria-label^="Timeline of"]');
      return timeline && timeline.ariaLabel !== before;
    }, sample);
    const ms = performance.now() - started;
    const scrolling = await page.getByLabel('Timeline rows', { exact: true }).evaluate(frameRate);
    const zooming = await page.getByRole('img', { name: /^Timeline of/ }).evaluate(frameRate);
    const blank = await browser.newPage();
    await blank.setContent('<input type="file">');
    await blank.locator('input').setInputFiles(path);
    const bare = await blank.evaluate(async () => {
      const text = (await document.querySelector('input')?.files?.[0].text()) ?? '';
      const before = performance.now();
      JSON.parse(text);
      return performance.now() - before;
    });
    console.log(`| Trace of 100,000 spans, until drawn in the page | ${ratio(ms, bare)} | ≤ 4× |`);
    console.log(`| Timeline of 100,000 spans | ${scrolling} frames/s scrolling, ${zooming} zooming | ≥ 50 |`);
  } finally {
    await browser.close();
    await server.close();
  }
}

async function main() {
  const { built } = await import('../../../../src/node/tools/cli.mjs');
  const library = pathToFileURL(join(await built(), 'index.js')).href;
  const folder = mkdtempSync(join(tmpdir(), 'murmuration-'));
  try {
    const small = measureInNewProcess(writeTrace(folder, 10_000), library);
    const path = writeTrace(folder, 100_000);
    const large = measureInNewProcess(path, library);
    console.log(
      `| Trace of 100,000 spans (${Math.round(statSync(path).size / 1e6)} MB), summarized in Node | ${ratio(large.ms, measureInNewProcess(path).ms)} | ≤ 4× |`,
    );
    console.log(
      `| Trace of 100,000 spans, peak memory in Node | ${Math.round(large.megabytes)} MB | < 1,000 MB |`,
    );
    console.log(
      `| Trace of 100,000 spans against 10,000 | ${(large.ms / small.ms).toFixed(1)}× the time | about 10× |`,
    );
    await measurePage(path);
    await measureGrouping(library);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

await (process.argv[2] === '--measure' ? measure(process.argv[3], process.argv[4]) : main());
