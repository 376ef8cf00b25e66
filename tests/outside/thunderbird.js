// Runs inside Thunderbird, for thunderbird.py. An invitation takes the path of the buttons above an email.
/* global Cc, Ci, ChromeUtils, Services */

const { cal } = ChromeUtils.importESModule("resource:///modules/calendar/calUtils.sys.mjs");
const { MailServices } = ChromeUtils.importESModule("resource:///modules/MailServices.sys.mjs");

/** The start and end in seconds, and the title, of every occurrence that a calendar shows. */
async function shown(calendar) {
  const filter = Ci.calICalendar.ITEM_FILTER_TYPE_EVENT | Ci.calICalendar.ITEM_FILTER_CLASS_OCCURRENCES;
  const [from, to] = ["20000101T000000Z", "21000101T000000Z"].map((it) => cal.createDateTime(it));
  const items = await calendar.getItemsAsArray(filter, 0, from, to);
  return items.map((it) => [it.startDate.nativeTime / 1e6, it.endDate.nativeTime / 1e6, it.title]);
}

// eslint-disable-next-line no-unused-vars -- thunderbird.py appends the call.
const actions = {
  begin(address) {
    const account = MailServices.accounts.createAccount();
    account.incomingServer = MailServices.accounts.createIncomingServer("otto", "localhost", "none");
    const identity = MailServices.accounts.createIdentity();
    identity.email = address;
    account.addIdentity(identity);
    const calendar = cal.manager.createCalendar("storage", Services.io.newURI("moz-storage-calendar://"));
    calendar.name = "Invitations";
    cal.manager.registerCalendar(calendar);
    calendar.setProperty("imip.identity.key", identity.key);
  },

  async take(message, address) {
    const calendar = cal.manager.getCalendars().find((it) => it.name === "Invitations");
    const item = Cc["@mozilla.org/calendar/itip-item;1"].createInstance(Ci.calIItipItem);
    item.init(message);
    cal.itip.initItemFromMsgData(item, item.receivedMethod, null);
    item.targetCalendar = calendar;
    item.identity = `mailto:${address}`;
    item.autoResponse = Ci.calIItipItem.NONE;
    await new Promise((resolve, reject) => {
      let hasActed = false;
      cal.itip.processItipItem(item, (_item, status, act) => {
        if (hasActed) return;
        hasActed = true;
        if (status !== 0 || !act) return reject(new Error(`Thunderbird offers nothing for this email: ${status}`));
        const listener = {
          QueryInterface: ChromeUtils.generateQI(["calIOperationListener"]),
          onOperationComplete: (_calendar, result) => (result === 0 ? resolve() : reject(new Error(`it failed: ${result}`))),
          onGetResult() {},
        };
        act(listener, "ACCEPTED", { responseMode: Ci.calIItipItem.NONE });
      });
    });
    cal.itip.cleanupItipItem(item);
    return shown(calendar);
  },

  async subscribe(link) {
    const calendar = cal.manager.createCalendar("ics", Services.io.newURI(link));
    calendar.name = "Room";
    calendar.readOnly = true;
    cal.manager.registerCalendar(calendar);
    // A read waits for the refresh before it.
    calendar.refresh();
    return shown(calendar);
  },
};
