import { describe, expect, it } from 'vitest';
import { erlangB, erlangC, meanQueueWait } from '../../../../src/extras/evidence/theory/erlang.ts';
import { meanValueAnalysis } from '../../../helpers/theory/meanValueAnalysis.ts';
import { pollaczekKhinchine } from '../../../helpers/theory/pollaczekKhinchine.ts';
import {
  anySlowProbability,
  shortestQueueSojourn,
} from '../../../../src/extras/evidence/theory/queueLimits.ts';
import { retryAmplification } from '../../../../src/extras/evidence/theory/retries.ts';
import {
  amdahl,
  gustafson,
  peakSize,
  universalScalability,
} from '../../../../src/extras/evidence/theory/scaling.ts';

describe('Erlang’s formulas', () => {
  it('have the published values', () => {
    expect(erlangB(10, 7)).toBeCloseTo(0.07874088296957026, 12);
    expect(erlangC(10, 7)).toBeCloseTo(0.2217312158838154, 12);
    expect(erlangB(1, 0.5)).toBeCloseTo(1 / 3, 14);
  });

  it('give certain and unbounded waiting in an unstable queue', () => {
    expect(erlangC(3, 3)).toBe(1);
    expect(meanQueueWait(3, 3, 1)).toBe(Infinity);
  });

  it('agree with M/M/1 and the Pollaczek–Khinchine formula', () => {
    expect(meanQueueWait(1, 0.8, 1)).toBeCloseTo(4, 12);
    // With mean 1, E[S²] is 2 for exponential and 1 for deterministic service.
    expect(pollaczekKhinchine(0.8, 1, 2)).toBeCloseTo(meanQueueWait(1, 0.8, 1), 12);
    expect(pollaczekKhinchine(0.7, 1, 1)).toBeCloseTo(7 / 6, 12);
    expect(pollaczekKhinchine(1, 1, 1)).toBe(Infinity);
  });
});

describe('other queueing models', () => {
  it('sampling a second queue gives most of the gain of join-the-shortest-queue', () => {
    expect(shortestQueueSojourn(1, 0.9)).toBeCloseTo(10, 9);
    expect(shortestQueueSojourn(2, 0.9)).toBeCloseTo(2.614057377323876, 9);
    expect(shortestQueueSojourn(3, 0.9)).toBeCloseTo(2.027855968995279, 9);
  });

  it('fork-join waits for the slowest branch', () => {
    expect(anySlowProbability(100, 0.01)).toBeCloseTo(0.6339676587267709, 12);
  });

  it('a closed network has no queueing with one user and saturates its bottleneck with many', () => {
    expect(meanValueAnalysis(1, 1, [0.05, 0.03]).responseSeconds).toBeCloseTo(0.08, 12);
    const ten = meanValueAnalysis(10, 1, [0.05, 0.03]);
    expect(ten.throughput).toBeCloseTo(8.93001421626532, 10);
    expect(ten.responseSeconds).toBeCloseTo(0.11981904595244489, 12);
    expect(meanValueAnalysis(500, 1, [0.05, 0.03]).throughput).toBeCloseTo(20, 6);
  });
});

describe('retries', () => {
  it('multiply over layers', () =>
    expect([retryAmplification(3, 3), retryAmplification(4, 2), retryAmplification(5, 0)]).toEqual([
      64, 81, 1,
    ]));
});

describe('scaling laws', () => {
  it('have the published values', () => {
    expect(amdahl(0.05, 10)).toBeCloseTo(6.896551724137931, 12);
    expect(gustafson(0.05, 10)).toBeCloseTo(9.55, 12);
    expect(universalScalability(0.05, 0.001, 8)).toBeCloseTo(5.689900426742532, 12);
  });

  it('the universal scalability law equals Amdahl’s without coherency cost, and peaks with it', () => {
    for (const n of [1, 3, 50]) expect(universalScalability(0.1, 0, n)).toBeCloseTo(amdahl(0.1, n), 12);
    const peak = peakSize(0.05, 0.001);
    expect(peak).toBeCloseTo(30.82207001484488, 12);
    const at = (n: number) => universalScalability(0.05, 0.001, n);
    expect(at(peak)).toBeGreaterThan(Math.max(at(peak - 1), at(peak + 1)));
  });
});
