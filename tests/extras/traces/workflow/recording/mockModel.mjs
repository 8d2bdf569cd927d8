/** A chat-completions server on loopback that counts a word as a token and answers after a realistic delay. */
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

export function words(count) {
  return 'a '.repeat(Math.max(1, Math.round(count)));
}

/** A factor with median 1. */
function lognormal(sigma) {
  const normal = Math.sqrt(-2 * Math.log(1 - Math.random())) * Math.cos(2 * Math.PI * Math.random());
  return Math.exp(sigma * normal);
}

/** One run's limits: a first-in, first-out queue for a free slot and for a token bucket that starts full. */
function createLimiter({ concurrency = Infinity, tokensPerMinute, burst }) {
  let line = Promise.resolve();
  let running = 0;
  let onRelease = () => {};
  let level = burst;
  let filledAt = performance.now();

  async function takeTokens(tokens) {
    const perMillisecond = tokensPerMinute / 60_000;
    const refill = () => {
      const now = performance.now();
      level = Math.min(burst, level + (now - filledAt) * perMillisecond);
      filledAt = now;
    };
    refill();
    await sleep(Math.max(0, Math.min(tokens, burst) - level) / perMillisecond);
    refill();
    level -= tokens;
  }

  return {
    acquire(tokens) {
      line = line.then(async () => {
        if (running >= concurrency) await new Promise((resolve) => (onRelease = resolve));
        if (tokensPerMinute) await takeTokens(tokens);
        running += 1;
      });
      return line;
    },
    release() {
      running -= 1;
      onRelease();
    },
  };
}

/** The system message is JSON: `{ run, limits, length, failure }`, with `length` the median reply. */
export async function startMockModel() {
  const limiters = new Map();

  async function answer(request, response) {
    const { model, messages } = JSON.parse(await text(request));
    const { run, limits, length, failure = 0 } = JSON.parse(messages[0].content);
    const input = messages[1].content.trim().split(/\s+/).length;
    const output = Math.max(1, Math.round(length * lognormal(0.25)));
    const fails = Math.random() < failure;
    if (!limiters.has(run)) limiters.set(run, createLimiter(limits));
    const limiter = limiters.get(run);

    await limiter.acquire(input + output);
    await sleep(1000 * (0.4 + input / 8000 + (fails ? 0 : output / 120)) * lognormal(0.1));
    limiter.release();

    const completion = {
      id: 'mock',
      object: 'chat.completion',
      model,
      choices: [{ index: 0, finish_reason: 'stop', message: { role: 'assistant', content: words(output) } }],
      usage: { prompt_tokens: input, completion_tokens: output, total_tokens: input + output },
    };
    response.writeHead(fails ? 500 : 200, { 'content-type': 'application/json' });
    response.end(JSON.stringify(fails ? { error: { message: 'The mock failed this call.' } } : completion));
  }

  const server = createServer((request, response) => void answer(request, response));
  server.keepAliveTimeout = 0;
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${server.address().port}/v1`,
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}
