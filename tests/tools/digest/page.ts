import { computeDigests } from './rows.ts';

const WORKER_URL = './worker.js';
/** The app simulates in workers, so the worker computes every digest. The page repeats one in this many. */
const PAGE_SAMPLING = 16;

/** Posts this browser's digests, from the main thread and from a worker, or an error, to the test server. */
async function report(body: unknown): Promise<void> {
  const reply = await fetch('./report', { method: 'POST', body: JSON.stringify(body) });
  location.replace(await reply.text());
}

interface Policies {
  trustedTypes?: {
    createPolicy(
      name: string,
      rules: { createScriptURL(url: string): string },
    ): { createScriptURL(url: string): string };
  };
}

try {
  const oneIn = new URLSearchParams(location.search).get('oneIn') ?? '1';
  const policy = (globalThis as Policies).trustedTypes?.createPolicy('murmuration', {
    createScriptURL: (url) => url,
  });
  const worker = new Worker(policy?.createScriptURL(WORKER_URL) ?? WORKER_URL, {
    type: 'module',
    name: oneIn,
  });
  const nextMessage = (): Promise<unknown> =>
    new Promise((resolve, reject) => {
      worker.onmessage = ({ data }) => resolve(data);
      worker.onerror = ({ message }) => reject(new Error(`worker: ${message}`));
    });
  // A worker needs the main thread to start. After that, both compute at once.
  await nextMessage();
  const fromWorker = nextMessage();
  const page = computeDigests(Number(oneIn) * PAGE_SAMPLING);
  await report({ agent: navigator.userAgent, page, worker: await fromWorker });
} catch (error) {
  await report({ agent: navigator.userAgent, error: String(error) });
}
