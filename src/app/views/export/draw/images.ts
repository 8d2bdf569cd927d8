import { CanvasSurface } from '../../drawing/draw/canvasSurface.ts';
import { drawSvg, SVG_NAMESPACE } from '../../drawing/draw/svgSurface.ts';
import { type Composition, composeFigure } from './compose.ts';
import type { ExportableFigure } from './figure.ts';

const PNG_RATIO = 2;
/** Control characters in users' names would make the file invalid XML. */
const INVALID_IN_XML = /[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu;

/** Labels are laid out for this font, and a wider substitute would make them collide. */
async function embeddedFont(): Promise<SVGStyleElement> {
  const font = await import(
    '@fontsource-variable/instrument-sans/files/instrument-sans-latin-wght-normal.woff2?inline'
  );
  const style = document.createElementNS(SVG_NAMESPACE, 'style');
  style.textContent = `@font-face { font-family: 'Instrument Sans'; font-weight: 400 700; src: url(${font.default}); }`;
  return style;
}

export async function figureToSvg(figure: ExportableFigure): Promise<Blob> {
  const { size, draw } = composeFigure(figure);
  const svg = document.createElementNS(SVG_NAMESPACE, 'svg');
  drawSvg(svg, size, draw);
  svg.setAttribute('width', String(size.width));
  svg.setAttribute('height', String(size.height));
  const title = document.createElementNS(SVG_NAMESPACE, 'title');
  title.textContent = figure.title;
  svg.prepend(title, await embeddedFont());
  const xml = new XMLSerializer().serializeToString(svg).replace(INVALID_IN_XML, ' ');
  return new Blob([xml, '\n'], { type: 'image/svg+xml' });
}

/** `ratio` is the number of pixels per drawing unit. */
export async function compositionToPng({ size, draw }: Composition, ratio: number): Promise<Blob> {
  const canvas = document.createElement('canvas');
  draw(new CanvasSurface(canvas, size, ratio));
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
  if (!blob) throw new Error('The browser could not encode the image.');
  return blob;
}

export const figureToPng = (figure: ExportableFigure): Promise<Blob> =>
  compositionToPng(composeFigure(figure), PNG_RATIO);
