import { contentOf, type Letter } from '../../contract/letter.ts';
import { choice, integer, type ValuesOf } from '../../contract/params.ts';
import { defineRemedy } from '../../contract/remedy.ts';
import { idleWithoutNoise } from '../noise.ts';
import { type Coding, hamming, reedSolomon } from './coding.ts';

const params = {
  code: choice<'hamming' | 'extended' | 'reed-solomon'>({
    label: 'Code',
    help: 'How messages are written, so that flipped bits can be found.',
    default: 'reed-solomon',
    options: [
      {
        value: 'hamming',
        label: 'Hamming (7,4)',
        help: 'Seven bits for four: mends one flipped bit in each word, and reads two wrongly.',
      },
      {
        value: 'extended',
        label: 'Hamming (8,4)',
        help: 'Eight bits for four: mends one flipped bit in each word, and notices two.',
      },
      {
        value: 'reed-solomon',
        label: 'Reed–Solomon',
        help: 'Bytes are checked by other bytes, of which two mend one: good where wrong bits come close together.',
      },
    ],
  }),
  dataBytes: integer({
    label: 'Data in a word',
    help: 'So many bytes are checked together: k in a code (n, k).',
    default: 223,
    min: 1,
    max: 223,
    unit: 'B',
    when: { key: 'code', is: ['reed-solomon'] },
  }),
  checkBytes: integer({
    label: 'Checks in a word',
    help: 'So many bytes more, n − k: half as many wrong ones can be mended.',
    default: 32,
    min: 1,
    max: 32,
    unit: 'B',
    when: { key: 'code', is: ['reed-solomon'] },
  }),
};

interface State {
  sent: number;
  /** Bytes sent beyond those of the messages. */
  more: number;
  mended: number;
  noticed: number;
  wrong: number;
}

/** Messages go in the words of a code, so that flipped bits are mended by whoever gets them, and nobody asks again. */
export const correct = defineRemedy<typeof params, State>({
  id: 'correct',
  label: 'Error-correcting code',
  summary:
    'Messages carry more bits than they need, by which whoever gets them mends those that have flipped.',
  words: 'forward error correction fec ecc hamming reed-solomon garbled noise redundancy',
  source: 'Hamming, Bell System Technical Journal 29(2), 1950; Reed & Solomon, SIAM Journal 8(2), 1960.',
  params,
  messages: [{ id: 'coded', label: 'Coded message', glyph: 'payload' }],
  metrics: [
    {
      id: 'mended',
      label: 'Garbled and mended',
      unit: '',
      help: 'Messages that came with flipped bits, and were read as they had been sent.',
      better: 'more',
      read: ({ mended }) => mended,
    },
    {
      id: 'noticed',
      label: 'Beyond mending',
      unit: '',
      help: 'Messages with more flipped bits than the code can mend, which it noticed: they are lost.',
      better: 'less',
      read: ({ noticed }) => noticed,
    },
    {
      id: 'wrong',
      label: 'Mended wrongly',
      unit: '',
      help: 'Messages that the code took for others than were sent; nothing sensible can be read in them, and they are lost as well.',
      better: 'less',
      read: ({ wrong }) => wrong,
    },
    {
      id: 'more-bytes',
      label: 'Bytes for the code',
      unit: 'B',
      help: 'Mean bytes by which a message is longer.',
      better: 'less',
      read: ({ more, sent }) => more / sent,
    },
  ],

  init: () => ({ sent: 0, more: 0, mended: 0, noticed: 0, wrong: 0 }),
  carry(state, host, values, letter) {
    const bytes = codingOf(values).length(contentOf(letter.bytes));
    state.sent += 1;
    state.more += bytes - letter.bytes;
    if (letter.routed) host.route(letter.from, letter.to, 0, 0, letter, bytes);
    else host.send(letter.from, letter.to, 0, 0, letter, bytes);
  },
  receive: (_state, host, _values, _to, _from, _kind, _value, letter) => host.deliver(letter as Letter),
  garbled(state, host, values, _to, _from, _kind, payload, flipped) {
    const letter = payload as Letter;
    const reading = codingOf(values).read(contentOf(letter.bytes), flipped);
    state[reading] += 1;
    if (reading === 'mended') return host.deliver(letter);
  },

  warnings: (_host, _values, scenario) => idleWithoutNoise('correct', scenario),
});

function codingOf({ code, dataBytes, checkBytes }: ValuesOf<typeof params>): Coding {
  return code === 'reed-solomon' ? reedSolomon(dataBytes, checkBytes) : hamming(code === 'extended');
}
