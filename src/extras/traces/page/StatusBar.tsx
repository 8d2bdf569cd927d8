import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { cancelLoading, library } from './store/library.ts';
import { setFollowing } from './store/live.ts';
import { formatCount } from '../../../app/common/format.ts';

/** Import progress, the last error and the state of the live connection. */
export function StatusBar(): ReactNode {
  const { loading, error, live, following, sources } = useStore(library);
  const received = sources.find(({ origin }) => origin === 'live')?.rows.length;
  const liveTexts = {
    connected: received
      ? `Live: ${formatCount(received, 'trace')} received.`
      : `Live: waiting for spans. Set OTEL_EXPORTER_OTLP_ENDPOINT=${location.origin}`,
    connecting: 'Connecting to the receiver…',
    unavailable:
      'This server has no receiver. Run "murmuration trace --listen" and open the address it prints.',
  };
  return (
    <>
      {live && (
        <div className="traces-status">
          <span role="status">{liveTexts[live]}</span>
          {live === 'connected' && (
            <label>
              <input
                type="checkbox"
                checked={following}
                onChange={(event) => setFollowing(event.target.checked)}
              />{' '}
              Follow the newest trace
            </label>
          )}
        </div>
      )}
      {loading && (
        <div className="traces-status">
          <span role="status">{loading.label}…</span>
          <progress aria-label="Import progress" value={loading.fraction} />
          <button type="button" className="button" onClick={cancelLoading}>
            Cancel
          </button>
        </div>
      )}
      {error && (
        <div className="traces-status traces-error">
          <span role="alert">
            <strong>Could not open the trace.</strong> {error}
          </span>
          <button type="button" className="button" onClick={() => library.setState({ error: null })}>
            Dismiss
          </button>
        </div>
      )}
    </>
  );
}
