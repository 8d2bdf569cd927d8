import { useEffect, useRef, useState } from 'react';
import type { RunSpec } from '../../content/documents/document.ts';
import { cacheKey } from '../../content/documents/longTexts.ts';
import { errorText } from '../../engine/contract/values.ts';
import { openSession } from '../session/client.ts';
import type { PlaybackClock } from '../session/clock.ts';
import type { LiveSession } from '../session/liveSession.ts';
import { useController } from './context.ts';

/** Opens a session, and resolves once it has been simulated up to the clock's time. */
async function openAtClock(spec: RunSpec, clock: PlaybackClock, signal: AbortSignal): Promise<LiveSession> {
  const session = await openSession(spec, { signal });
  const close = (): void => session.close();
  signal.addEventListener('abort', close);
  await session.seek(clock.time);
  signal.removeEventListener('abort', close);
  return session;
}

/**
 * Runs a pinned run on the Playground's clock. The first session joins at once, so that the clock waits for it.
 * After a change, the old session stays until the new one has caught up.
 */
export function usePinnedSession({ scenario, commands }: RunSpec): { session?: LiveSession; error?: string } {
  const { clock } = useController();
  const [result, setResult] = useState<{ session?: LiveSession; error?: string }>({});
  // Keeps one object for as long as the contents are equal, so that the effect does not open the run again.
  const [spec, setSpec] = useState({ scenario, commands });
  if (cacheKey(spec) !== cacheKey({ scenario, commands })) setSpec({ scenario, commands });
  const hasSession = useRef(false);
  useEffect(() => {
    const request = new AbortController();
    const { signal } = request;
    const opening = hasSession.current ? openAtClock(spec, clock, signal) : openSession(spec, { signal });
    opening.then(
      (session) => (signal.aborted ? session.close() : setResult({ session })),
      (error) => signal.aborted || setResult({ error: errorText(error) }),
    );
    return () => request.abort();
  }, [spec, clock]);
  useEffect(() => {
    const { session } = result;
    hasSession.current = session !== undefined;
    const detach = session && clock.attach(session);
    return () => {
      detach?.();
      session?.close();
    };
  }, [result, clock]);
  return result;
}
