/**
 * The chains that mitigations form. A task passes through the interceptors, in order, to the architecture, and its
 * answer passes back through them. A message passes through the carriers to the network. A layer is one module of
 * the run, an interceptor is a layer that handles both tasks and answers, and a carrier is one with a `carry` hook.
 */
import type { Layer } from './layer.ts';

const isInterceptor = ({ module }: Layer): boolean =>
  module.offered !== undefined && module.answered !== undefined;

/** The layer after this one in a chain. A layer outside the chain, at index -1, gets the first. */
const nextInChain = (chain: readonly Layer[], layer: Layer): Layer | undefined =>
  chain[chain.indexOf(layer) + 1];

/** The next interceptor of a layer's tasks, or the architecture. Undefined without an architecture. */
export function nextTaskHandler(layers: readonly Layer[], layer: Layer): Layer | undefined {
  const architecture = layers.find((one) => one.module.offered !== undefined && !isInterceptor(one));
  return architecture && (nextInChain(layers.filter(isInterceptor), layer) ?? architecture);
}

/** The previous interceptor of a layer's answers, or all layers that are not interceptors. */
export function answerHandlers(layers: readonly Layer[], layer: Layer): readonly Layer[] {
  const previous = nextInChain(layers.filter(isInterceptor).toReversed(), layer);
  return previous ? [previous] : layers.filter((one) => !isInterceptor(one));
}

/** The mitigations that can carry a layer's messages on to the network, in order. */
export function laterCarriers(layers: readonly Layer[], layer: Layer): Layer[] {
  const carriers = layers.filter(({ module }) => module.carry !== undefined);
  return carriers.slice(carriers.indexOf(layer) + 1);
}
