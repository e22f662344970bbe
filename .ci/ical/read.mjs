// Reads a JSON list of iCalendar files, and prints the start and end of their events:
// a Unix time, or a day for an all-day event.
import { text } from "node:stream/consumers";
import ICAL from "ical.js";

function formatTime(time) {
  return time.isDate ? time.toString() : time.toUnixTime();
}

function readFile(content) {
  const components = ICAL.Component.fromString(content).getAllSubcomponents("vevent");
  const events = components.map((component) => new ICAL.Event(component));
  return events.map((event) => [formatTime(event.startDate), formatTime(event.endDate)]);
}

const files = JSON.parse(await text(process.stdin));
console.log(JSON.stringify(files.map(readFile)));
