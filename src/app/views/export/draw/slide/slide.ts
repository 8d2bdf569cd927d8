import type { Wording } from '../../../../../content/examples/finding.ts';
import type { AnswerHeadline } from '../../../../../findings/answer.ts';
import type { Palette } from '../../../drawing/draw/palette.ts';
import type { Size } from '../../../drawing/draw/surface.ts';
import type { Block } from '../block.ts';
import type { GetFigure, PaneLayout } from '../figure.ts';
import type { RunHeader } from '../header.ts';

export interface CauseRow {
  label: string;
  /** The bar's ends, as shares of its column. */
  bar?: readonly [from: number, to: number];
  value: string;
  detail?: string;
  tone?: 'reference' | 'worse' | 'better' | 'line';
  /** It is about a run on screen, so it stays however little room there is. */
  isShown?: boolean;
}

export interface CauseCell {
  value: string;
  detail?: string;
  isFigure: boolean;
  isWinner: boolean;
}

/** Results with a column for each design. */
export interface CauseTable {
  columns: readonly { label: string; colourIndex: number; detail?: string }[];
  rows: readonly { label: string; cells: readonly CauseCell[] }[];
}

/** What “Why?” answers: results, a sentence, or both. */
export interface SlideCauses {
  title: string;
  /** Which design and which measure the rows are about. */
  subject?: string;
  rows: readonly CauseRow[];
  /** Takes the place of the rows where designs are compared. */
  table?: CauseTable;
  note?: Wording;
}

export interface SlideLink {
  /** Absent if it is known to be long. */
  address?: string;
  /** Stands in for an address that is too long: that of the card, or of the site. */
  fallback: string;
}

/** What a slide shows. */
export interface Slide {
  palette: Palette;
  question: string;
  headline?: Pick<AnswerHeadline, 'wording' | 'remark'>;
  /** The line under the headline, which names the change with the biggest effect. */
  cause?: Wording;
  /** Stands above pictures that only illustrate a measured chart, which then has the larger share. */
  tag?: { title: string; subtitle?: string };
  pictures: readonly GetFigure[];
  /** One for each picture, or none where the pictures have their own. */
  headers: readonly RunHeader[];
  arrange(room: Size): PaneLayout;
  curve?: GetFigure;
  /** Stands under the curve, as a cost does, unless a card needs the room. */
  secondCurve?: GetFigure;
  causes?: SlideCauses;
  /** Lays out the selection's card. It takes the place of the causes, as on the page. */
  card?: (width: number) => Block;
  /** How far the model can be trusted. It follows the legend. */
  caveat?: string;
  /** The footer's words before the link. */
  method: string;
  link: SlideLink;
}
