/** A replicated log whose first member always leads, in the style of a 2014 npm package. */
export const MY_RAFT = `var EventEmitter = require('events'), util = require('util');
var fs = require('fs');
/** @type {import('./types').Raft} <!-- is refused unread --> */
function Raft(options) {
  EventEmitter.call(this);
  var log = options.state || [], applied = 0, self = this;
  this.isLeader = options.id === options.members[0];
  function append(entries) {
    options.save((log = log.concat(entries)));
    setImmediate(function () { while (applied < log.length) self.emit('commit', log[applied++]); });
  }
  this.propose = append;
  this.receive = function (message, from) {
    if (self.isLeader) return options.send(from, { at: message.has, rest: log.slice(message.has) });
    if (message.at === log.length && message.rest.length > 0) append(message.rest);
  };
  append([]);
  function ask() { options.send(options.members[0], { has: log.length }); }
  if (!this.isLeader) setInterval(ask, 200);
}
util.inherits(Raft, EventEmitter);
exports.Raft = Raft;`;
