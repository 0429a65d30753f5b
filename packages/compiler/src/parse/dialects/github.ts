import type { Dialect } from './dialect.ts'

/** The most common emoji shortcodes of GitHub, Slack and site generators. */
const SHORTCODES = `
+1 👍 -1 👎 100 💯 thumbsup 👍 thumbsdown 👎 clap 👏 raised_hands 🙌 pray 🙏 muscle 💪 wave 👋 ok_hand 👌 point_right 👉
point_left 👈 point_up ☝️ point_up_2 👆 point_down 👇 v ✌️ eyes 👀 brain 🧠
smile 😄 smiley 😃 grinning 😀 grin 😁 joy 😂 laughing 😆 sweat_smile 😅 wink 😉 blush 😊 slightly_smiling_face 🙂
upside_down_face 🙃 heart_eyes 😍 sunglasses 😎 thinking 🤔 neutral_face 😐 confused 😕 worried 😟 cry 😢 sob 😭
angry 😠 rage 😡 scream 😱 sleeping 😴 nerd_face 🤓 exploding_head 🤯 hugs 🤗 partying_face 🥳 shrug 🤷 facepalm 🤦
ghost 👻 robot 🤖 poop 💩 hankey 💩
heart ❤️ yellow_heart 💛 green_heart 💚 blue_heart 💙 purple_heart 💜 broken_heart 💔 sparkling_heart 💖 star ⭐
star2 🌟 sparkles ✨ dizzy 💫 boom 💥 collision 💥 zap ⚡ fire 🔥 tada 🎉 confetti_ball 🎊 balloon 🎈 gift 🎁 trophy 🏆
medal_sports 🏅 crown 👑 gem 💎 dart 🎯
warning ⚠️ no_entry ⛔ no_entry_sign 🚫 x ❌ negative_squared_cross_mark ❎ white_check_mark ✅ heavy_check_mark ✔️
ballot_box_with_check ☑️ question ❓ grey_question ❔ exclamation ❗ heavy_exclamation_mark ❗ grey_exclamation ❕
bangbang ‼️ interrobang ⁉️ information_source ℹ️ recycle ♻️ construction 🚧 rotating_light 🚨 stop_sign 🛑 sos 🆘
new 🆕 up 🆙 cool 🆒 free 🆓 ok 🆗
arrow_right ➡️ arrow_left ⬅️ arrow_up ⬆️ arrow_down ⬇️ arrow_upper_right ↗️ arrow_forward ▶️ fast_forward ⏩
leftwards_arrow_with_hook ↩️ arrow_right_hook ↪️ arrows_counterclockwise 🔄 repeat 🔁 heavy_plus_sign ➕
heavy_minus_sign ➖ red_circle 🔴 green_circle 🟢 yellow_circle 🟡 orange_circle 🟠 large_blue_circle 🔵
white_circle ⚪ black_circle ⚫ small_blue_diamond 🔹 small_orange_diamond 🔸
one 1️⃣ two 2️⃣ three 3️⃣ four 4️⃣ five 5️⃣ six 6️⃣ seven 7️⃣ eight 8️⃣ nine 9️⃣ zero 0️⃣ keycap_ten 🔟
hash #️⃣
rocket 🚀 bulb 💡 memo 📝 pencil 📝 pencil2 ✏️ book 📖 books 📚 open_book 📖 notebook 📓 bookmark 🔖 bookmark_tabs 📑
page_facing_up 📄 page_with_curl 📃 scroll 📜 newspaper 📰 clipboard 📋 pushpin 📌 round_pushpin 📍 paperclip 📎
link 🔗 scissors ✂️ file_folder 📁 open_file_folder 📂 card_index_dividers 🗂️ calendar 📅 date 📅
chart_with_upwards_trend 📈 chart_with_downwards_trend 📉 bar_chart 📊 mag 🔍 mag_right 🔎 lock 🔒 unlock 🔓 key 🔑
mega 📣 loudspeaker 📢 bell 🔔 email 📧 envelope ✉️ mailbox 📫 package 📦 label 🏷️ inbox_tray 📥 outbox_tray 📤
speech_balloon 💬 thought_balloon 💭
computer 💻 desktop_computer 🖥️ keyboard ⌨️ iphone 📱 phone ☎️ telephone ☎️ floppy_disk 💾 cd 💿 battery 🔋
electric_plug 🔌 gear ⚙️ wrench 🔧 hammer 🔨 hammer_and_wrench 🛠️ nut_and_bolt 🔩 toolbox 🧰 magnet 🧲 test_tube 🧪
microscope 🔬 telescope 🔭 satellite 🛰️ shield 🛡️ game_die 🎲 video_game 🎮 jigsaw 🧩 art 🎨 camera 📷 movie_camera 🎥
clapper 🎬 tv 📺 musical_note 🎵 headphones 🎧 microphone 🎤
hourglass ⌛ hourglass_flowing_sand ⏳ alarm_clock ⏰ stopwatch ⏱️ watch ⌚ moneybag 💰 dollar 💵 euro 💶
credit_card 💳 mortar_board 🎓 school 🏫 office 🏢 house 🏠 hospital 🏥 factory 🏭 car 🚗 train 🚆 airplane ✈️ ship 🚢
bike 🚲 world_map 🗺️ earth_africa 🌍 earth_americas 🌎 earth_asia 🌏 globe_with_meridians 🌐
sunny ☀️ cloud ☁️ rainbow 🌈 snowflake ❄️ umbrella ☔ ocean 🌊 droplet 💧 seedling 🌱 herb 🌿 deciduous_tree 🌳
evergreen_tree 🌲 four_leaf_clover 🍀 cactus 🌵 rose 🌹 sunflower 🌻 bug 🐛 bee 🐝 butterfly 🦋 snail 🐌 turtle 🐢
snake 🐍 whale 🐳 dolphin 🐬 fish 🐟 octopus 🐙 crab 🦀 cat 🐱 dog 🐶 panda_face 🐼 penguin 🐧 bird 🐦 owl 🦉 unicorn 🦄
elephant 🐘 camel 🐫 monkey 🐒 see_no_evil 🙈
coffee ☕ tea 🍵 beer 🍺 beers 🍻 wine_glass 🍷 pizza 🍕 hamburger 🍔 cake 🍰 birthday 🎂 cookie 🍪 apple 🍎 lemon 🍋
banana 🍌 strawberry 🍓 soccer ⚽ basketball 🏀 checkered_flag 🏁 triangular_flag_on_post 🚩 busts_in_silhouette 👥
bust_in_silhouette 👤 family 👪 student 🧑‍🎓 teacher 🧑‍🏫 technologist 🧑‍💻
`
const emojiByName = new Map([...SHORTCODES.matchAll(/(\S+) (\S+)/g)].map(([, name, emoji]) => [name!, emoji!] as const))

const RE_ALERT = /^([ \t>]*>[ \t]*)\[!([\p{L}\p{N}][\p{L}\p{N} _-]*)(?:\|[^\]]*)?\][+-]?(.*)$/u

const EMOJI_NAMES = [...emojiByName.keys()].join('|').replace('+', '\\+')

/** GitHub alerts and emoji shortcodes. */
export const github: Dialect = {
  name: 'github',
  selectors: {
    markup: [
      /^[ \t>]*>[ \t]*\[![\p{L} _-]{3,30}[\]|](?!\()/mu,
      new RegExp(`(?<![\\w:([{]):(?:${EMOJI_NAMES}):(?![\\w:])`),
    ],
  },
  line({ line }) {
    const [, prefix = '', kind, title = ''] = RE_ALERT.exec(line) ?? []
    return kind && `${prefix}${kind.charAt(0).toUpperCase()}${kind.slice(1).toLowerCase()}: ${title.trim()}`
  },
  // In `move(:x:)`, the colons are code.
  inline: [
    { pattern: /(?<![\w:])(?<!\w[([{]):([+-]?\w+):(?![\w:])/g, replace: ({ match }) => emojiByName.get(match[1]!) },
  ],
}
