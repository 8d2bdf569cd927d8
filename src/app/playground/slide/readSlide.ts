/** Gathers a slide from the page's pictures and the hidden parts. */
import { headingOf } from '../../../document/presentation.ts';
import { noteActions } from '../../../document/settle.ts';
import { siteUrl } from '../../common/siteUrl.ts';
import type { GetFigure } from '../../views/export/draw/figure.ts';
import type { RunHeader } from '../../views/export/draw/header.ts';
import type { Slide, SlideCauses } from '../../views/export/draw/slide/slide.ts';
import type { Palette } from '../../views/drawing/draw/palette.ts';
import { layOutAccount } from '../../views/inspector/draw/slideCard.ts';
import { shownAccountOf } from '../../views/inspector/store/account.ts';
import { listFigures } from '../../views/export/mountedFigures.ts';
import { arrangePanes } from '../sideBySide/draw/arrangement.ts';
import { acceptedSettings, isReplacingRun, type PlaygroundState } from '../store/state.ts';
import { listAssumptions, listCaveats } from '../frame/store/caveats.ts';
import type { SlideParts } from '../slideParts.ts';
import { describeMethod, findLink } from './store/footer.ts';

export interface SlideSources {
  state: PlaygroundState;
  parts: SlideParts;
  /** Present if the slide is made from the Scaling tab. */
  scalingHeadline?: Slide['headline'];
  page: HTMLElement;
  hidden: HTMLElement;
}

const findView = (page: HTMLElement): Element => page.querySelector('.playground-view') ?? page;

function findCurve({ hidden }: SlideSources): GetFigure | undefined {
  return listFigures(hidden.querySelector('.slide-curve') ?? hidden).at(0);
}

function findSecondCurve({ hidden }: SlideSources): GetFigure | undefined {
  const place = hidden.querySelector('.slide-second-curve');
  return place ? listFigures(place).at(0) : undefined;
}

/** Whether the headline and the causes belong to the present settings. */
export function isMeasured(state: PlaygroundState, parts: SlideParts): boolean {
  if (isReplacingRun(state) || state.edits.length > 0 || state.dragged) return false;
  const { causeNotes, headline, cause, why } = parts;
  return causeNotes !== undefined && !headline?.isStale && !cause?.isBusy && !why?.isBusy;
}

export function isDrawn(page: HTMLElement): boolean {
  const pictures = listFigures(findView(page));
  return pictures.length > 0 && pictures.every((getFigure) => !getFigure().isPending);
}

function listHeaders(pictures: readonly GetFigure[], { state, parts }: SlideSources): RunHeader[] {
  const { causeNotes = [] } = parts;
  // A tally has no name on the page either.
  const loneHeader =
    parts.loneHeader && state.document.display?.tally
      ? { ...parts.loneHeader, runName: '' }
      : parts.loneHeader;
  const figures = pictures.map((getFigure) => getFigure());
  const headers = figures.flatMap(({ runHeader, hasHeaders }) =>
    hasHeaders ? [] : (runHeader ?? loneHeader ?? []),
  );
  return headers.map((header) => ({ ...header, cause: causeNotes[header.run] }));
}

function readCauses({ why, explanation }: SlideParts): SlideCauses | undefined {
  return why?.causes ?? (explanation && { title: 'Why?', rows: [], note: explanation });
}

function readCard({ selection, runs }: PlaygroundState, palette: Palette): Slide['card'] {
  const selected = runs[selection?.run ?? 0]?.session;
  const account = selected && shownAccountOf(selected.data).getState();
  return account ? (width) => layOutAccount(account, palette, width) : undefined;
}

export function readSlide(sources: SlideSources): Slide {
  const { state, parts, scalingHeadline } = sources;
  const { catalog, document } = state;
  const pictures = listFigures(findView(sources.page));
  const { palette, shape, arrange } = pictures[0]();
  const { title, question = title, description } = headingOf(catalog, document);
  // A map's title claims more than a headline, so the slide keeps the assumption that the description states.
  const premise = parts.mapTitle && description ? [description] : [];
  const shown = scalingHeadline ?? parts.headline;
  const headline = shown?.wording.some(({ text }) => text) ? shown : undefined;
  const causes = readCauses(parts);
  // The curve has its own remark.
  const leftOut = causes?.rows.length || scalingHeadline ? noteActions(document) : '';
  const caveats = [
    leftOut,
    ...premise,
    ...listCaveats(catalog, document),
    ...listAssumptions(catalog, document),
  ];
  return {
    palette,
    question: parts.title ?? question,
    headline: parts.mapTitle && !document.view.headline ? { wording: parts.mapTitle } : headline,
    cause: parts.cause?.wording,
    pictures,
    headers: listHeaders(pictures, sources),
    arrange:
      arrange ?? ((room) => ({ columns: shape ? arrangePanes(pictures.length, shape, room).columns : 1 })),
    curve: findCurve(sources),
    secondCurve: findSecondCurve(sources),
    causes,
    card: readCard(state, palette),
    caveat: caveats.filter(Boolean).join(' '),
    tag: parts.tag,
    method:
      parts.footer?.method ??
      describeMethod(catalog, document, acceptedSettings(state), parts.footer?.settings),
    link: findLink(siteUrl(), catalog, document),
  };
}
