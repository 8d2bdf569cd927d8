/** Links, embed code and file names for sharing a stage: a Playground document or a question, as it is on screen. */
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { runsOf } from '../../../document/designs.ts';
import { omitDefaultDisplay, shippedLinkOf } from '../../../document/links/exampleLink.ts';
import { MAX_LINK_LENGTH, splitFragment } from '../../../document/links/fragment.ts';
import { encodeLink } from '../../../document/links/link.ts';
import { isTextReference } from '../../../document/links/longTexts.ts';
import { isSameValue } from '../../../document/parameters.ts';
import { withStartingValues } from '../../../document/settle.ts';
import type { Stage } from '../../../teaching/lessons/lesson.ts';
import { MAX_URL_LENGTH } from '../../../teaching/lessons/links.ts';
import type { Capture } from '../../common/capture.ts';

/** A QR code holds 2,953 bytes, but beyond this its modules are too small to scan from a projector. */
export const MAX_QR_LENGTH = 1500;

/** The URL fragment of a stage's state, whatever its length. */
export function stageLink({ playground, question = '' }: Stage): string {
  if (!playground) return question;
  return shippedLinkOf(playground) ?? encodeLink(omitDefaultDisplay(playground));
}

/** The document with its final values from the start, if a hidden link would otherwise open with other values. */
function withAskedValues(document: PlaygroundDocument): PlaygroundDocument {
  const settled = withStartingValues(document);
  const opening = runsOf(withStartingValues(document, document.view.time ?? 0));
  const opensWithThem = runsOf(settled).every(({ scenario }, run) =>
    isSameValue(scenario, opening[run].scenario),
  );
  return opensWithThem ? document : settled;
}

/** A hidden answer's question is about the values with which its link opens. */
export function withHiddenAnswer(document: PlaygroundDocument, isHidden: boolean): PlaygroundDocument {
  if (!isHidden && !document.view.hidesAnswer) return document;
  const shared = isHidden ? withAskedValues(document) : document;
  return { ...shared, view: { ...shared.view, hidesAnswer: isHidden || undefined } };
}

const listQuoted = (names: readonly string[]): string =>
  new Intl.ListFormat('en-GB').format(names.map((name) => `“${name}”`));

/** Which of the user's data a capture's link holds, as words that follow "holds". Empty if it holds none. */
export function describeData({ stage, records = [] }: Capture): string {
  const measured = stage.playground?.view.measured;
  return [
    records.length > 0 && `your table under ${listQuoted(records)}: every row of the columns in use`,
    measured && `your data from ${measured.name}: the columns ${listQuoted(measured.columns)}, and no others`,
  ]
    .filter(Boolean)
    .join('; and ');
}

/** True if a link only refers to data that is stored in this browser. */
export function needsLocalData(link: string): boolean {
  const { query } = splitFragment(link);
  if (query === null) return false;
  // These keys take the place of a whole state that is too long for a link.
  const isWhollyLocal = query.has('kept') || query.has('stored');
  return isWhollyLocal || [...query.values()].some(isTextReference);
}

/** The names and addresses by which a computer refers to itself. */
const LOCAL_HOST = /(^|\.)localhost$|^127\.[\d.]+$|^\[::1\]$|^0\.0\.0\.0$/;

/** Why a URL may not work for other people. */
export function linkWarnings(url: string): string[] {
  const { protocol, hostname } = new URL(url.split('#', 1)[0]);
  const warnings: string[] = [];
  if (protocol === 'file:' || LOCAL_HOST.test(hostname))
    warnings.push(
      `This link points to ${hostname || 'a local file'}, so it works only on this computer. Host the app on a web server, or hand out the HTML file.`,
    );
  if (needsLocalData(url))
    warnings.push(
      'The data in this scenario is stored only in this browser. Share makes a link or a file with it.',
    );
  if (url.length > MAX_URL_LENGTH)
    warnings.push('This link is too long for a browser to open. Send a file from Share instead.');
  else if (url.length > MAX_LINK_LENGTH)
    warnings.push(
      'This link is so long that mail and chat programs may truncate it. A file from Share is safer.',
    );
  return warnings;
}

const entities: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** For element content and double-quoted attributes. */
export const escapeHtml = (text: string): string =>
  text.replace(/[&<>"]/g, (character) => entities[character]);

export const iframeSnippet = (url: string, title: string): string =>
  `<iframe src="${escapeHtml(url)}" title="${escapeHtml(title)}" width="100%" height="640" allow="fullscreen; clipboard-write" loading="lazy"></iframe>`;
