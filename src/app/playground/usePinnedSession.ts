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

export interface PinnedResult {
  session?: LiveSession;
  error?: string;
  /** The session runs an earlier scenario. */
  isOutdated?: boolean;
}

/**
 * Runs a pinned run on the Playground's clock. The first session joins at once, so that the clock waits for it.
 * After a change, the old session stays until the new one has caught up.
 */
export function usePinnedSession({ scenario, commands }: RunSpec): PinnedResult {
  const { clock } = useController();
  const [result, setResult] = useState<{ session?: LiveSession; scenarioKey?: string; error?: string }>({});
  // Keeps one object for as long as the contents are equal, so that the effect does not open the run again.
  const [spec, setSpec] = useState({ scenario, commands });
  if (cacheKey(spec) !== cacheKey({ scenario, commands })) setSpec({ scenario, commands });
  const { session, scenarioKey, error } = result;
  const hasSession = useRef(false);
  useEffect(() => {
    const request = new AbortController();
    const { signal } = request;
    const opening = hasSession.current ? openAtClock(spec, clock, signal) : openSession(spec, { signal });
    opening.then(
      (opened) =>
        signal.aborted
          ? opened.close()
          : setResult({ session: opened, scenarioKey: cacheKey(spec.scenario) }),
      (error) => signal.aborted || setResult({ error: errorText(error) }),
    );
    return () => request.abort();
  }, [spec, clock]);
  useEffect(() => {
    hasSession.current = session !== undefined;
    const detach = session && clock.attach(session);
    return () => {
      detach?.();
      session?.close();
    };
  }, [session, clock]);
  return { session, error, isOutdated: session && scenarioKey !== cacheKey(scenario) };
}
