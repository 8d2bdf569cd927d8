import {
  AXIS_FONT,
  type AxisTicks,
  type PathBuilder,
  type PathStyle,
  type Point,
  type Rect,
  type Size,
  type Surface,
  type TextStyle,
  TICK_PADDING,
} from './surface.ts';
import { baselineOffset, cssFont, typeSize } from './text.ts';

function contextOf(canvas: HTMLCanvasElement): CanvasRenderingContext2D {
  const ctx = canvas.getContext('2d');
  if (!ctx) throw new Error('The browser could not create a canvas to draw on.');
  return ctx;
}

export class CanvasSurface implements Surface {
  readonly ctx: CanvasRenderingContext2D;
  readonly ratio: number;
  private font = '';

  /** Sizes and clears the canvas. `ratio` is the number of device pixels per drawing unit. */
  constructor(canvas: HTMLCanvasElement, size: Size, ratio: number) {
    const width = Math.max(1, Math.round(size.width * ratio));
    const height = Math.max(1, Math.round(size.height * ratio));
    if (canvas.width !== width) canvas.width = width;
    if (canvas.height !== height) canvas.height = height;
    this.ratio = ratio;
    this.ctx = contextOf(canvas);
    this.ctx.resetTransform();
    this.ctx.clearRect(0, 0, width, height);
    this.ctx.scale(ratio, ratio);
    this.ctx.lineJoin = 'round';
  }

  path({ fill, stroke, width = 1, dash, opacity = 1 }: PathStyle, build: (path: PathBuilder) => void): void {
    const { ctx } = this;
    ctx.beginPath();
    build(ctx);
    ctx.globalAlpha = opacity;
    if (fill) {
      ctx.fillStyle = fill;
      ctx.fill();
    }
    if (stroke) {
      ctx.strokeStyle = stroke;
      ctx.lineWidth = width;
      if (dash) ctx.setLineDash(dash);
      ctx.stroke();
      if (dash) ctx.setLineDash([]);
    }
    ctx.globalAlpha = 1;
  }

  text(text: string, x: number, y: number, style: TextStyle): void {
    const { ctx } = this;
    const size = typeSize(text, style);
    const font = cssFont({ ...style, size });
    if (font !== this.font) ctx.font = font;
    this.font = font;
    ctx.textAlign = style.anchor === 'middle' ? 'center' : (style.anchor ?? 'start');
    if (style.halo) {
      ctx.strokeStyle = style.halo;
      ctx.lineWidth = 3;
      ctx.strokeText(text, x, y + baselineOffset({ size }));
    }
    ctx.fillStyle = style.fill;
    ctx.fillText(text, x, y + baselineOffset({ size }));
  }

  axis({ side, scale, values, labels, position, colour: fill }: AxisTicks): void {
    values.forEach((value, i) => {
      if (side === 'left')
        this.text(labels[i], position - TICK_PADDING, scale(value), { ...AXIS_FONT, fill, anchor: 'end' });
      else
        this.text(labels[i], scale(value), position + TICK_PADDING + 0.36 * AXIS_FONT.size, {
          ...AXIS_FONT,
          fill,
          anchor: 'middle',
        });
    });
  }

  image(source: HTMLCanvasElement, { x, y, width, height }: Rect): void {
    this.ctx.drawImage(source, x, y, width, height);
  }

  /** Copies a layer of the same size, pixel for pixel. 'copy' replaces what is there, which spares blending. */
  copy(layer: HTMLCanvasElement, mode: 'source-over' | 'copy' = 'source-over'): void {
    this.ctx.save();
    this.ctx.globalCompositeOperation = mode;
    this.ctx.resetTransform();
    this.ctx.drawImage(layer, 0, 0);
    this.ctx.restore();
  }

  clip(rect: Rect, draw: () => void, origin: Point = rect): void {
    const { ctx, font } = this;
    ctx.save();
    ctx.beginPath();
    ctx.rect(rect.x, rect.y, rect.width, rect.height);
    ctx.clip();
    ctx.translate(rect.x - origin.x, rect.y - origin.y);
    draw();
    ctx.restore();
    this.font = font;
  }
}
