import { type ReactNode, useId, useRef, useState } from 'react';
import type { PlaygroundDocument } from '../../content/schema/document.ts';
import { errorText } from '../../engine/contract/values.ts';
import { type EmbedOptions, formatEmbedQuery, isRestricted } from '../common/store/embed.ts';
import { siteUrl } from '../common/siteUrl.ts';
import { iframeSnippet } from './store/links.ts';
import { buildStandaloneHtml } from './store/standalone.ts';
import { downloadFile, fileNameOf } from '../common/download.ts';
import { LinkWarnings, QrCode } from './QrCode.tsx';

/** Read-only text with a Copy button. */
function CopyField({ label, text }: { label: string; text: string }): ReactNode {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [outcome, setOutcome] = useState<{ text: string; message: string } | null>(null);
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      setOutcome({ text, message: 'Copied.' });
    } catch {
      // Pages served over plain HTTP have no clipboard access.
      input.current?.select();
      setOutcome({ text, message: 'Selected. Press Ctrl+C to copy.' });
    }
  }
  return (
    <div className="share-field">
      <div>
        <label htmlFor={id}>{label}</label>{' '}
        <span className="muted" role="status">
          {outcome?.text === text && outcome.message}
        </span>
      </div>
      <div className="share-copy">
        <input
          ref={input}
          id={id}
          className="input"
          readOnly
          value={text}
          onFocus={(event) => event.target.select()}
        />
        <button type="button" className="button" aria-label={`Copy ${label.toLowerCase()}`} onClick={copy}>
          Copy
        </button>
      </div>
    </div>
  );
}

interface ShareLinksProps {
  title: string;
  hash: string;
  /** The Playground documents that it shows. */
  documents: readonly (PlaygroundDocument | undefined)[];
  options?: EmbedOptions;
  /** Further download buttons. */
  children?: ReactNode;
}

/** One state as a link, an iframe snippet, a QR code and an HTML file. */
export function ShareLinks({ title, hash, documents, options = {}, children }: ShareLinksProps): ReactNode {
  const [showsQrCode, setShowsQrCode] = useState(false);
  const [download, setDownload] = useState<{ isBusy?: boolean; error?: string }>({});
  const embed = `${formatEmbedQuery(options)}#${hash}`;
  const start = isRestricted(options) ? embed : `#${hash}`;
  const url = siteUrl() + start;
  async function downloadHtml(): Promise<void> {
    if (download.isBusy) return;
    setDownload({ isBusy: true });
    try {
      const examples = documents.flatMap((one) => one?.example ?? []);
      downloadFile(
        `${fileNameOf(title)}.html`,
        'text/html',
        await buildStandaloneHtml(title, start, examples),
      );
      setDownload({});
    } catch (error) {
      setDownload({ error: errorText(error) });
    }
  }
  return (
    <>
      <CopyField label="Link" text={url} />
      <CopyField label="Embed code" text={iframeSnippet(siteUrl() + embed, title)} />
      <LinkWarnings url={url} />
      <div className="share-row">
        <button type="button" className="button" onClick={downloadHtml}>
          {download.isBusy ? 'Preparing the file…' : 'Download HTML file'}
        </button>
        {children}
        <button
          type="button"
          className="button"
          aria-pressed={showsQrCode}
          onClick={() => setShowsQrCode(!showsQrCode)}
        >
          QR code
        </button>
      </div>
      {download.error && (
        <p className="share-warning" role="alert">
          {download.error}
        </p>
      )}
      {showsQrCode ? (
        <QrCode url={url} />
      ) : (
        <p className="muted">The HTML file contains the whole app and runs without a network.</p>
      )}
    </>
  );
}
