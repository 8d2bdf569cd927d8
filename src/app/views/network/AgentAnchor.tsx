import type { ReactNode, RefObject } from 'react';
import { useStore } from 'zustand';
import type { PlaybackClock } from '../../session/clock.ts';
import { type NetworkFrame, nodeRadius } from './draw/frame.ts';

interface AgentAnchorProps {
  agent: number;
  clock: PlaybackClock;
  getFrame: RefObject<() => NetworkFrame>;
  /** CSS pixels per drawing unit. */
  scale: number;
}

/** An invisible box over an agent's node, beside which the page places the agent's card. */
export function AgentAnchor({ agent, clock, getFrame, scale }: AgentAnchorProps): ReactNode {
  // Renders again on every tick of the clock, because the layout can still be moving.
  useStore(clock.status);
  const place = (box: HTMLElement | null): void => {
    if (!box) return;
    const frame = getFrame.current();
    const radius = nodeRadius(frame, agent);
    const [left, top, side] = [
      frame.projection.x[agent] - radius,
      frame.projection.y[agent] - radius,
      2 * radius,
    ].map((length) => `${Math.round(length * scale)}px`);
    Object.assign(box.style, { left, top, width: side, height: side });
  };
  return <span ref={place} data-agent-anchor style={{ position: 'absolute', pointerEvents: 'none' }} />;
}
