/** Both functions run in the page, so they can use nothing from outside their bodies. */

interface DrawnLabel {
  text: string;
  left: number;
  right: number;
  top: number;
  bottom: number;
}

declare global {
  interface HTMLCanvasElement {
    drawnLabels?: DrawnLabel[];
  }
}

/** Makes every canvas remember the boxes of the text on it, including that of the layers copied to it. */
export function recordCanvasLabels(): void {
  const context = CanvasRenderingContext2D.prototype;
  const { clearRect, drawImage, fillText } = context;
  context.clearRect = function (...area) {
    this.canvas.drawnLabels = [];
    clearRect.apply(this, area);
  };
  context.drawImage = function (
    this: CanvasRenderingContext2D,
    source: CanvasImageSource,
    ...place: number[]
  ) {
    if (source instanceof HTMLCanvasElement) this.canvas.drawnLabels?.push(...(source.drawnLabels ?? []));
    Reflect.apply(drawImage, this, [source, ...place]);
  };
  context.fillText = function (text, x, y) {
    const ink = this.measureText(text);
    const { a: scale, e: dx, f: dy } = this.getTransform();
    this.canvas.drawnLabels?.push({
      text,
      left: dx + scale * (x - ink.actualBoundingBoxLeft),
      right: dx + scale * (x + ink.actualBoundingBoxRight),
      top: dy + scale * (y - ink.actualBoundingBoxAscent),
      bottom: dy + scale * (y + ink.actualBoundingBoxDescent),
    });
    fillText.call(this, text, x, y);
  };
}

/** Checks the text of every picture and chart. A single character is a mark, which another may cover. */
export function checkDrawnLabels(): { count: number; faults: string[] } {
  const pictures = [...document.querySelectorAll<HTMLCanvasElement>('canvas.viz-layer')].map(
    ({ drawnLabels = [], width, height }) => ({ labels: drawnLabels, width, height }),
  );
  const charts = [...document.querySelectorAll('svg.viz-layer')].map((svg) => {
    const { x, y, width, height } = svg.getBoundingClientRect();
    const labels = [...svg.querySelectorAll('text')].map((element): DrawnLabel => {
      const box = element.getBoundingClientRect();
      // The box of an SVG text is its line, a sixth of which is blank above and below.
      const leading = box.height / 6;
      const [top, bottom] = [box.top - y + leading, box.bottom - y - leading];
      return { text: element.textContent, left: box.left - x, right: box.right - x, top, bottom };
    });
    return { labels, width, height };
  });
  const overlap = (a: DrawnLabel, b: DrawnLabel): number =>
    Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top);
  const faults = [...pictures, ...charts].flatMap(({ labels: all, width, height }) => {
    const labels = all.filter(({ text }) => text.length > 1);
    return labels.flatMap((label, index) => {
      const isOutside = Math.min(label.left, label.top, width - label.right, height - label.bottom) < -1;
      return [
        ...(isOutside || label.text.includes('…') ? [`“${label.text}” is cut`] : []),
        ...labels
          .slice(0, index)
          .filter((other) => overlap(label, other) > 1)
          .map((other) => `“${label.text}” covers “${other.text}”`),
      ];
    });
  });
  return { count: [...pictures, ...charts].flatMap(({ labels }) => labels).length, faults };
}
