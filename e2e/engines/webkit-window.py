"""Shows a page in WebKitGTK, and exits if the page's process dies.

WebKit's WebDriver keeps storage in memory and cannot set a quota, so the tests embed it instead.
"""

import argparse
import shutil

import gi

gi.require_version("Gtk", "3.0")
gi.require_version("WebKit2", "4.1")
from gi.repository import Gtk, WebKit2

parser = argparse.ArgumentParser()
parser.add_argument("address")
parser.add_argument("--profile", required=True)
parser.add_argument("--proxy")
parser.add_argument("--quota", type=int, help="the site's storage, in bytes")
parser.add_argument("--no-service-worker", action="store_true")
args = parser.parse_args()

# A quota is a share of the volume, and -1 stands for the default.
share = -1 if args.quota is None else args.quota / shutil.disk_usage(args.profile).total
storage = WebKit2.WebsiteDataManager(
    base_data_directory=args.profile,
    base_cache_directory=args.profile,
    origin_storage_ratio=share,
)
if args.proxy is not None:
    proxy = WebKit2.NetworkProxySettings.new(f"http://{args.proxy}", None)
    storage.set_network_proxy_settings(WebKit2.NetworkProxyMode.CUSTOM, proxy)

view = WebKit2.WebView(web_context=WebKit2.WebContext(website_data_manager=storage))
features = WebKit2.Settings.get_all_features()
for feature in map(features.get, range(features.get_length())):
    if args.no_service_worker and feature.get_identifier() == "ServiceWorkers":
        view.get_settings().set_feature_enabled(feature, False)
view.connect("web-process-terminated", Gtk.main_quit)
view.load_uri(args.address)
window = Gtk.Window(child=view, default_width=1440, default_height=900)
window.show_all()
Gtk.main()
