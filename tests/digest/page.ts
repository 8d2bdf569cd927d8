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
  const page = computeDigests(Number(oneIn));
  const policy = (globalThis as Policies).trustedTypes?.createPolicy('murmuration', {
    createScriptURL: (url) => url,
  });
  const worker = new Worker(policy?.createScriptURL(workerUrl) ?? workerUrl, { type: 'module', name: oneIn });
  worker.addEventListener('error', (event) => {
    void report({ agent: navigator.userAgent, error: `worker: ${event.message}` });
  });
  worker.addEventListener('message', (event: MessageEvent<unknown>) => {
    void report({ agent: navigator.userAgent, page, worker: event.data });
  });
} catch (error) {
  await report({ agent: navigator.userAgent, error: String(error) });
}
