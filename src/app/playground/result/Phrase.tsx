import { createElement, Fragment, type ReactNode } from 'react';
import type { Wording } from '../../../content/examples/finding.ts';
import { runColour } from '../../views/drawing/draw/palette.ts';

function renderPiece({ text, colourIndex }: Wording[number]): ReactNode {
  if (colourIndex === undefined) return text;
  if (colourIndex < 0) return <strong>{text}</strong>;
  return <strong style={{ color: `var(--run-${runColour(colourIndex).run})` }}>{text}</strong>;
}

/** A headline whose designs are named in their colours. */
export const Phrase = ({ phrase }: { phrase: Wording }): ReactNode =>
  createElement(Fragment, null, ...phrase.map(renderPiece));
