import { createElement, Fragment, type ReactNode } from 'react';
import type { Wording } from '../../../content/examples/finding.ts';
import { runColour } from '../../views/drawing/draw/palette.ts';

function renderPiece({ text, colourIndex }: Wording[number]): ReactNode {
  if (colourIndex === undefined) return text;
  const color = colourIndex < 0 ? undefined : `var(--run-${runColour(colourIndex).run})`;
  const isQuantity = /^\S*\d \S+$/.test(text);
  return <strong style={{ color, whiteSpace: isQuantity ? 'nowrap' : undefined }}>{text}</strong>;
}

/** A headline whose designs are named in their colours. */
export const Phrase = ({ phrase }: { phrase: Wording }): ReactNode =>
  createElement(Fragment, null, ...phrase.map(renderPiece));
