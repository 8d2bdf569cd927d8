import { computeDigests } from './rows.ts';
import workerUrl from './worker.ts?worker&url';

/** Posts this browser's digests, from the main thread and from a worker, or an error, to the test server. */
async function report(body: unknown): Promise<void> {
  await fetch('./report', { method: 'POST', body: JSON.stringify(body) });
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
  const worker = new Worker(policy?.createScriptURL(workerUrl) ?? workerUrl, { type: 'module', name: oneIn });
  const nextMessage = (): Promise<unknown> =>
    new Promise((resolve, reject) => {
      worker.onmessage = ({ data }) => resolve(data);
      worker.onerror = ({ message }) => reject(new Error(`worker: ${message}`));
    });
  // A worker needs the main thread to start. After that, both compute at once.
  await nextMessage();
  const fromWorker = nextMessage();
  const page = computeDigests(Number(oneIn));
  await report({ agent: navigator.userAgent, page, worker: await fromWorker });
} catch (error) {
  await report({ agent: navigator.userAgent, error: String(error) });
}
