import { testAnswers } from './shared-tests.ts';

testAnswers('lab7', [
  {
    step: 'B',
    killer: '7b-two-sides',
    mistake: 'a proposer ignores the ballot in a rejection',
    from: 'Math.max(rival.round, ',
    to: 'Math.max(0, ',
  },
  {
    step: 'B',
    killer: '7b-short-lives',
    mistake: 'a proposer relies on a message to itself to save its ballot',
    from: 'this.onPrepare({ key, ballot });',
    to: '',
  },
  {
    step: 'B',
    killer: '7b-short-lives',
    mistake: 'accepting the same value again does not save the higher ballot',
    from: /(private load\(.*\s+return )([^]*private save\(.*)/,
    to: `cache = new Map(); $1 this.cache.get(key) ?? $2
      const { promised, accepted } = this.load(key);
      this.cache.set(key, state);
      if (!isLower(promised, state.promised) && accepted?.value === state.accepted?.value) return;`,
  },
  {
    step: 'B',
    killer: '7b-two-sides',
    mistake: 'the backoff after a rejection has no cap',
    from: 'Math.min(2 * backoff, MAX_BACKOFF)',
    to: '2 * backoff',
  },
  {
    step: 'B',
    killer: '7b-clocks',
    mistake: 'a promise expires after two seconds',
    from: /\]: state \}([^]*const \{ promised)( \} = this\.load\(key\);\s+if \()/,
    to: ']: { ...state, at: this.env.now() } }$1, at$2this.env.now() - at < 2000 && ',
  },
]);
