import { interpolate } from 'd3';
import { lengthOf, type PageStore } from '../store/page.ts';
import type { Playhead } from '../store/playhead.ts';
import type { Plan } from '../view/plan.ts';
import { paintScene } from '../view/scene.ts';
import { type Theme, themeOf } from '../view/theme.ts';
import { beginInAnyCase, firstPictureMoves } from './firstPicture.ts';

/** Seconds from one scale to the next, and the part of its way that the live point glides in a sixtieth of a second. */
const UNFOLD = 0.4;
const GLIDE = 0.17;

/**
 * The canvas behind the words: paints the page's state sixty times a second while anything moves. It needs nothing of React, and so begins before
 * that is there.
 */
export class Stage {
  private readonly canvas: HTMLCanvasElement;
  private readonly store: PageStore;
  private readonly playhead: Playhead;
  private theme: Theme | null = null;
  private unit = 1;
  private target: Plan | null = null;
  private shown: Plan | null = null;
  private start: { from: Plan; at: number } | null = null;
  private before = performance.now();
  /** Where the live point is along the sizes; -1 before the first picture. */
  private point = -1;
  private pictures = 0;
  private painted: readonly unknown[] = [];

  constructor(canvas: HTMLCanvasElement, store: PageStore, playhead: Playhead) {
    [this.canvas, this.store, this.playhead] = [canvas, store, playhead];
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
      this.theme = null;
    });
    beginInAnyCase();
    const pen = canvas.getContext('2d');
    const frame = (now: number): void => {
      requestAnimationFrame(frame);
      if (pen && this.target) this.paint(pen, this.target, now);
    };
    requestAnimationFrame(frame);
  }

  /** Says where everything stands from now on: it glides there. */
  turnTo(plan: Plan, unit: number): void {
    if (JSON.stringify([plan, unit]) === JSON.stringify([this.target, this.unit])) return;
    if (unit !== this.unit) this.theme = null;
    this.unit = unit;
    this.start = { from: this.shown ?? plan, at: performance.now() };
    this.target = plan;
  }

  private paint(pen: CanvasRenderingContext2D, target: Plan, now: number): void {
    const { canvas, playhead, start } = this;
    const seconds = Math.min(0.1, (now - this.before) / 1000);
    this.before = now;
    const page = this.store.getState();
    const { question, setting } = page;
    playhead.pace = question.view.pace;
    playhead.length = lengthOf(page);
    playhead.tick(seconds);
    const gone = playhead.isStill || !start ? 1 : Math.min(1, (now - start.at) / (1000 * UNFOLD));
    this.shown = start && gone < 1 ? interpolate(start.from, target)(gone * (2 - gone)) : target;
    this.point = this.glided(question.axis.values.indexOf(setting.at), seconds);
    const { clientWidth, clientHeight } = canvas;
    const ratio = Math.min(2, devicePixelRatio);
    const [width, height] = [Math.round(clientWidth * ratio), Math.round(clientHeight * ratio)];
    if (canvas.width !== width || canvas.height !== height) [canvas.width, canvas.height] = [width, height];
    this.theme ??= themeOf(canvas, this.unit);
    // A picture that would be the same is left as it is.
    const state = [page, playhead.time, this.point, this.shown, this.theme, width, height];
    if (state.every((part, i) => part === this.painted[i])) return;
    this.painted = state;
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    pen.clearRect(0, 0, clientWidth, clientHeight);
    paintScene(pen, this.theme, this.shown, page, { time: playhead.time, at: this.point }, clientWidth);
    // A run moves once two of its pictures have been painted; one that starts paused keeps nothing waiting.
    if (playhead.isStill ? ++this.pictures === 1 : playhead.time > 0 && ++this.pictures === 2)
      firstPictureMoves();
  }

  private glided(place: number, seconds: number): number {
    const { point } = this;
    const isThere = point < 0 || this.playhead.isStill || Math.abs(place - point) < 0.004;
    return isThere ? place : point + (place - point) * (1 - (1 - GLIDE) ** (60 * seconds));
  }
}
